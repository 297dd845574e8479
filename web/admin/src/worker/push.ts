/**
 * Converts a push payload to a notification. Never throws, because iOS revokes subscriptions whose pushes show nothing.
 */

/** Stored on a notification for its click handler. */
export interface Target {
  path: string;
  chat: string | null;
  /** Tapping retries the claim. */
  takeAgain?: true;
  /** When the push arrived, by this device's clock. */
  pushedAt?: number;
}

export interface Alert {
  title: string;
  options: NotificationOptions & {
    tag: string;
    data: Target;
    renotify?: boolean;
    timestamp?: number;
    actions?: { action: string; title: string }[];
  };
}

export interface Receipt {
  delivery: string;
  device: string;
}

export const ICON = "/icon-192.png";
export const BUTTONS = [
  { action: "take", title: "Claim" },
  { action: "answer", title: "Reply" },
];
export const tagOf = (chat: string) => `chat-${chat}`;

/** Notice kinds where a customer is waiting. */
const WAITS: readonly unknown[] = [
  "new_chat",
  "urgent_chat",
  "offline_hours",
  "customer_reply",
  "unassigned_chat",
];

export const fieldsOf = (value: unknown) => Object(value) as Readonly<Record<string, unknown>>;
const textOf = (value: unknown) => (typeof value === "string" && value.trim() ? value : null);
const idOf = (value: unknown) => (typeof value === "string" && /^[\w-]+$/.test(value) ? value : null);
const countOf = (value: unknown) =>
  Number.isSafeInteger(value) && Number(value) >= 0 ? Number(value) : null;

export function readPush(
  text: string | undefined,
  now: number,
): Alert & { badge: number | null; receipt: Receipt | null } {
  const push = fieldsOf(parsed(text));
  const { title, body, tag, lang, navigate, timestamp, app_badge } = fieldsOf(push.notification);
  const { kind, own, chat: named } = fieldsOf(push.deskbell);
  const chat = idOf(named);
  const rings = kind !== "chat_taken";
  return {
    title: textOf(title) ?? "New chat message",
    options: {
      body: textOf(body) ?? "Tap to open Deskbell.",
      tag: textOf(tag) ?? (chat ? tagOf(chat) : "deskbell"),
      lang: textOf(lang) ?? "",
      icon: ICON,
      timestamp: countOf(timestamp) ?? now,
      renotify: rings,
      silent: !rings,
      actions: chat && WAITS.includes(kind) ? BUTTONS.filter(({ action }) => !own || action !== "take") : [],
      data: { path: pathOf(navigate) ?? (chat ? `/inbox/${chat}` : "/inbox"), chat, pushedAt: now },
    },
    badge: countOf(push.app_badge) ?? countOf(app_badge),
    receipt: receiptOf(push.deskbell),
  };
}

export function receiptOf(value: unknown): Receipt | null {
  const [delivery, device] = [idOf(fieldsOf(value).delivery), idOf(fieldsOf(value).device)];
  return delivery && device ? { delivery, device } : null;
}

/** Drops the host, so the link always stays in this admin panel. */
function pathOf(address: unknown): string | null {
  return /^https?:\/\/[^/]+((?:\/[\w-]+)+)$/.exec(textOf(address) ?? "")?.[1] ?? null;
}

function parsed(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? "");
  } catch {
    return null;
  }
}
