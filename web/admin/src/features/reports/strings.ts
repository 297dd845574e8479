/** Labels for report metrics and their chat lists. */
import { locale } from "../../ui/locale.ts";
import { pageName, safeHttpUrl } from "../inbox/strings.ts";
import type { FunnelStep, ReportChatsFilter, WaitBucket } from "./types.ts";

/** `chats` follows "Chats" in a heading. */
export const WAIT_LABELS: Record<WaitBucket, { label: string; chats: string }> = {
  minute: { label: "Up to 1 min", chats: "with a reply within 1 minute" },
  five_minutes: { label: "1 to 5 min", chats: "with a reply in 1 to 5 minutes" },
  quarter_hour: { label: "5 to 15 min", chats: "with a reply in 5 to 15 minutes" },
  hour: { label: "15 to 60 min", chats: "with a reply in 15 to 60 minutes" },
  day: { label: "1 to 24 hours", chats: "with a reply in 1 to 24 hours" },
  longer: { label: "Over 24 hours", chats: "with a reply after more than 24 hours" },
  never: { label: "No reply", chats: "with no reply" },
  still: { label: "Still waiting", chats: "waiting for a first reply" },
};

export const FAST_WAITS = "minute,five_minutes";
export const SLOW_WAITS = "hour,day,longer,never";

export const FUNNEL_LABELS: Record<FunnelStep, { label: string; reached: string; stopped: string }> = {
  written: { label: "Chats", reached: "", stopped: "with no text sent" },
  sent: {
    label: "Texted",
    reached: "that reached the Texted stage or later",
    stopped: "with unconfirmed text delivery",
  },
  delivered: {
    label: "Delivered",
    reached: "that reached the Delivered stage or later",
    stopped: "not opened after the text was delivered",
  },
  opened: { label: "Opened", reached: "opened by your team", stopped: "opened with no reply" },
  answered: { label: "Replied", reached: "with a reply", stopped: "with a reply" },
};

export const RATING_LABELS = { good: "rated helpful", bad: "rated not helpful" } as const;

export const WEEKDAYS = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];

export const formatCount = (count: number) => count.toLocaleString(locale());

/** "15–18" or "3–6 PM". */
export function formatHourRange(hour: number): string {
  const { hour12 } = new Intl.DateTimeFormat(locale(), { hour: "numeric" }).resolvedOptions();
  if (!hour12) return `${hour}–${hour + 3}`;
  const [from, to] = [hour, hour + 3].map((at) => (at % 24 < 12 ? "AM" : "PM"));
  return `${hour % 12 || 12}${from === to ? "" : ` ${from}`}–${(hour % 12) + 3} ${to}`;
}

/** "Saturdays, 15–18". */
export const cellName = (weekday: number, hour: number) =>
  `${WEEKDAYS[weekday - 1]}s, ${formatHourRange(hour)}`;

/** Matches the page name in Live Chat. `page` is untrusted and may not be a URL. */
export function pageLabel(page: string): string {
  const url = safeHttpUrl(page);
  if (!url) return page || "Unknown";
  return new URL(url).pathname === "/" ? "Home page" : pageName(url);
}

/** "Chats on Saturdays, 15–18 with a wait over 15 minutes". */
export function filterHeading({
  weekday,
  hour,
  page,
  waited,
  reached,
  stopped_at,
  rating,
}: ReportChatsFilter): string {
  const qualifiers = [
    weekday !== undefined && hour !== undefined && `on ${cellName(weekday, hour)}`,
    page !== undefined && `from “${pageLabel(page)}”`,
    waited && describeWait(waited),
    reached && FUNNEL_LABELS[reached].reached,
    stopped_at && FUNNEL_LABELS[stopped_at].stopped,
    rating && (rating === "good" || rating === "bad" ? RATING_LABELS[rating] : "with a rating"),
  ].filter(Boolean);
  return qualifiers.length > 0 ? `Chats ${qualifiers.join(" ")}` : "All chats";
}

function describeWait(waited: string): string {
  if (waited === FAST_WAITS) return "with a reply within 5 minutes";
  if (waited === SLOW_WAITS) return "with a wait over 15 minutes";
  const names = waited.split(",") as WaitBucket[];
  return names.map((name) => WAIT_LABELS[name].chats).join(" or ");
}
