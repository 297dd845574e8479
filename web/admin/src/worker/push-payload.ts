/**
 * Converts a push payload to a notification. Never throws, because iOS revokes subscriptions whose pushes show nothing.
 */

/** Stored on a notification for its click handler. */
export interface NotificationData {
  path: string;
  chat: string | null;
  /** Tapping retries the claim. */
  takeAgain?: true;
  /** When the push arrived, by this device's clock. */
  pushedAt?: number;
}

export interface NotificationContent {
  title: string;
  options: NotificationOptions & {
    tag: string;
    data: NotificationData;
    renotify?: boolean;
    timestamp?: number;
    actions?: { action: string; title: string }[];
  };
}

interface PushReceipt {
  delivery: string;
  device: string;
}

export const ICON = "/icon-192.png";
export const ACTIONS = [
  { action: "take", title: "Claim" },
  { action: "answer", title: "Reply" },
];
export const chatTag = (chat: string) => `chat-${chat}`;

/** Notice kinds where a customer is waiting. */
const ACTIONABLE_KINDS: readonly unknown[] = [
  "new_chat",
  "urgent_chat",
  "offline_hours",
  "customer_reply",
  "unassigned_chat",
];

export const asRecord = (value: unknown) => Object(value) as Readonly<Record<string, unknown>>;
const asText = (value: unknown) => (typeof value === "string" && value.trim() ? value : null);
const asId = (value: unknown) => (typeof value === "string" && /^[\w-]+$/.test(value) ? value : null);
const asCount = (value: unknown) =>
  Number.isSafeInteger(value) && Number(value) >= 0 ? Number(value) : null;

export function parsePush(
  text: string | undefined,
  now: number,
): NotificationContent & { badge: number | null; receipt: PushReceipt | null } {
  const push = asRecord(parseJson(text));
  const { title, body, tag, lang, navigate, timestamp, app_badge } = asRecord(push.notification);
  const { kind, own, chat: rawChat } = asRecord(push.deskbell);

  const chat = asId(rawChat);
  const isAudible = kind !== "chat_taken";
  const isActionable = chat && ACTIONABLE_KINDS.includes(kind);
  const actions = isActionable ? ACTIONS.filter(({ action }) => !own || action !== "take") : [];

  return {
    title: asText(title) ?? "New chat message",
    options: {
      body: asText(body) ?? "Tap to open Deskbell.",
      tag: asText(tag) ?? (chat ? chatTag(chat) : "deskbell"),
      lang: asText(lang) ?? "",
      icon: ICON,
      timestamp: asCount(timestamp) ?? now,
      renotify: isAudible,
      silent: !isAudible,
      actions,
      data: { path: parsePath(navigate) ?? (chat ? `/inbox/${chat}` : "/inbox"), chat, pushedAt: now },
    },
    badge: asCount(push.app_badge) ?? asCount(app_badge),
    receipt: parseReceipt(push.deskbell),
  };
}

export function parseReceipt(value: unknown): PushReceipt | null {
  const delivery = asId(asRecord(value).delivery);
  const device = asId(asRecord(value).device);
  return delivery && device ? { delivery, device } : null;
}

/** Drops the host, so the link always stays in this admin panel. */
function parsePath(url: unknown): string | null {
  return /^https?:\/\/[^/]+((?:\/[\w-]+)+)$/.exec(asText(url) ?? "")?.[1] ?? null;
}

function parseJson(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? "");
  } catch {
    return null;
  }
}
