/** Keeps the server's record of this phone in line with its permission and token. */
import { unwrap } from "@deskbell/core/api/client.ts";
import { DAY_MS } from "@deskbell/core/time/calendar.ts";
import { queryOptions } from "@tanstack/react-query";
import { Platform } from "react-native";
import { UserError } from "../device/errors.ts";
import {
  getPermission,
  getPushToken,
  overridesDoNotDisturb,
  scheduleReminder,
} from "../device/notifications.ts";
import type { Session } from "../session/session.ts";

/** How long before the session ends the user is told. */
export const EXPIRY_NOTICE_MS = 2 * DAY_MS;

const NO_TOKEN =
  "Couldn't register this phone. Check your connection. If this keeps happening, ask whoever built the app to check its push credentials.";

export interface PushStatus {
  permission: Awaited<ReturnType<typeof getPermission>>;
  /** Why notifications won't arrive, apart from the permission. */
  problem: string | null;
  /** Null unless the phone is registered. */
  previews: boolean | null;
  overridesDoNotDisturb: boolean | null;
  textAfterS: number;
  sessionEndsAt: string | null;
}

export const pushStatusQuery = (session: Session) =>
  queryOptions({ queryKey: ["push"], queryFn: () => syncPush(session), staleTime: 60_000 });

export const isPushOn = ({ permission, problem }: PushStatus) => permission === "granted" && !problem;

/** Also turns previews on or off, if `previews` is given. */
export async function syncPush(
  { server: { api }, preferences }: Session,
  previews?: boolean,
): Promise<PushStatus> {
  const settings = await unwrap(api.GET("/api/v1/me/push"));
  const { recipient, native_off_because: offBecause, session_expires_at: sessionEndsAt = null } = settings;
  if (sessionEndsAt) {
    remindBeforeExpiry(Date.parse(sessionEndsAt));
  }

  const permission = await getPermission();
  const isWanted = permission === "granted" && !offBecause;
  const token = isWanted && (await getPushToken());

  let device = settings.devices.find(({ current }) => current);
  if (token) {
    const platform = Platform.OS === "ios" ? "ios" : "android";
    const body = { token, platform, previews: previews ?? preferences.get("previews") ?? false } as const;
    device = await unwrap(api.PUT("/api/v1/me/push/native-device", { body }));
    if (previews !== undefined) {
      preferences.set("previews", previews);
    }
  } else if (device && !isWanted) {
    // Otherwise, backup texts would keep waiting for notifications that never appear.
    await api.DELETE("/api/v1/me/push/devices/{id}", { params: { path: { id: device.id } } });
    device = undefined;
  } else if (previews !== undefined) {
    throw new UserError(NO_TOKEN);
  }

  const problems = [
    offBecause &&
      `This server doesn't send notifications to the app. Tell your server administrator: ${offBecause}`,
    !recipient && "Ask an admin to link your phone number to your account, in Mobile Notifications.",
    !recipient?.verified && "Ask an admin to confirm your phone number, in Mobile Notifications.",
    isWanted && !device && NO_TOKEN,
    device?.failing_since &&
      "Recent notifications couldn't be delivered. Ask an admin to check Settings > Health. This warning clears 15 minutes after one gets through.",
  ];

  return {
    permission,
    problem: problems.find(Boolean) || null,
    previews: device?.previews ?? null,
    overridesDoNotDisturb: await overridesDoNotDisturb(),
    textAfterS: recipient?.text_after_s ?? 0,
    sessionEndsAt,
  };
}

function remindBeforeExpiry(endsAt: number): void {
  const notice = Math.min(EXPIRY_NOTICE_MS, (endsAt - Date.now()) / 2);
  scheduleReminder("session-expiry", endsAt - notice, {
    title: "Your login expires soon",
    body: "Open Deskbell to keep getting notifications.",
  });
}
