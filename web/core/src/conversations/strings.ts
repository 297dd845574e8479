/** Labels for chat state. */

import type { ChatFile, Conversation, Message } from "../api/types.ts";
import { parseUrl } from "../parse-url.ts";
import { formatTime, formatTimeAgo, formatWaitTime } from "../time/format.ts";
import { firstName } from "./customer-name.ts";

/** The assigned teammate, or the person who claimed the chat from a text link. */
export function assigneeName({ assignee, taker }: Conversation): string | null {
  return assignee?.name ?? taker ?? null;
}

/** What precedes a search match that isn't in a message. */
export function matchPrefix({ id, hit }: Conversation): string {
  if (!hit?.in_note) {
    return "";
  }
  return hit.id === id ? "Job: " : "Note: ";
}

/** The chat's assignment to this user, until they view it. */
export function unseenAssignment(
  userId: string,
  { assignee, hand_over }: Conversation,
): Conversation["hand_over"] {
  return assignee?.id === userId ? hand_over : undefined;
}

/** Warning for an unresolved undelivered reply. A customer who is online may still see the reply. */
export function undeliveredLabel({
  reach,
  waiting_since,
  phone_uri,
  visitor_online,
}: Conversation): string | null {
  if (reach.state !== "not_reached" || !waiting_since) {
    return null;
  }
  if (visitor_online) {
    return "Reply not seen";
  }
  return phone_uri ? "Not delivered: call them" : "Not delivered";
}

/** Replaces the preview of an undelivered reply, but never a newer customer message. */
export const previewWarning = (chat: Conversation) =>
  chat.preview?.author === "visitor" ? null : undeliveredLabel(chat);

export const CHANNEL_NAMES = { text: "text", mail: "email" } as const;

/** The channel used if the next reply goes unread. `reach.by` may refer to the previous reply. */
export function nextReplyChannel({ reach }: Conversation): "text" | "mail" | null {
  return reach.next?.by ?? null;
}

/** Delivery status of the latest reply, until the customer sees it. */
export function replyStatusLabel({ reach, visitor_left_at, visitor_online }: Conversation): string {
  const at = (reach.at ? ` ${formatTime(reach.at)}` : "") + (reach.shortened ? " (shortened)" : "");
  const channel = CHANNEL_NAMES[reach.by ?? "text"];

  switch (reach.state) {
    case "follows":
      if (reach.next && !reach.next.by) {
        return "Not seen";
      }
      if (reach.next?.text_only || !(visitor_online || visitor_left_at)) {
        return `Sending by ${channel}…`;
      }
      return visitor_left_at
        ? `They left the website. We'll ${channel} them.`
        : `We'll ${channel} them if they don't see it.`;
    case "night":
      return "Text scheduled for the morning";
    case "sending":
      return `Sending by ${channel}…`;
    case "sent":
      return `Sent by ${channel}${at}`;
    case "delivered":
      return `Delivered by text${at}`;
    case "simulated":
      return "Logged only, not texted";
    case "not_reached":
      return visitor_online ? "Not seen" : "Not delivered";
    default:
      return visitor_online ? "Sent" : "Not seen";
  }
}

/** Sanitizes an untrusted URL, allowing only absolute HTTP and HTTPS. */
export function safeHttpUrl(text: string | null | undefined): string | null {
  const url = parseUrl(text ?? "");
  return url?.protocol === "http:" || url?.protocol === "https:" ? url.href : null;
}

/** Turns "/services/water-heaters" into "Water heaters". Falls back to the hostname. */
export function pageName(url: string): string {
  const { hostname, pathname, searchParams } = new URL(url);
  const last = pathname.split("/").findLast((part) => /\p{L}/u.test(part) && !part.startsWith("index."));
  if (!last || last.includes("%")) {
    return hostname + (last ? pathname : "");
  }
  const words = last.replace(/\.\w+$/, "").replace(/[-_+]+/g, " ");
  const from = searchParams.get("from");
  return words.charAt(0).toUpperCase() + words.slice(1) + (from ? ` (${from})` : "");
}

/** A page's address as people say it: "example.com/contact". A QR code adds where it was scanned. */
export function pageAddress(url: string): string {
  const { hostname, pathname, searchParams } = new URL(url);
  const from = searchParams.get("from");
  return hostname.replace(/^www\./, "") + pathname.replace(/\/$/, "") + (from ? ` (${from})` : "");
}

export const FILE_NOUNS: Readonly<Record<ChatFile["kind"], string>> = {
  photo: "photo",
  document: "file",
  video: "video",
  audio: "recording",
  voice: "voice message",
};

/** Names the file in a change entry, such as "a photo". */
export function describeFile(detail: unknown): string {
  return `a ${FILE_NOUNS[(detail as ChatFile | null)?.kind as ChatFile["kind"]] ?? "file"}`;
}

/** Whether replies aren't texted because the customer declined, or was never asked. */
export function lacksConsent({ reach: { next } }: Conversation): boolean {
  return next?.reason === "no_consent" || next?.reason === "terms_missing";
}

/** Whether recording the customer's consent could let replies go by text. */
export function mayRecordConsent({ phone_uri, reach: { next } }: Conversation): boolean {
  const reasons = ["no_consent", "terms_missing", "number_limit", "new_numbers_limit"];
  return !!phone_uri && (next?.by === "mail" || reasons.includes(next?.reason ?? ""));
}

/** Shows whether the customer is still around to see a reply. */
export function describePresence(chat: Conversation, now: number): string {
  if (chat.status === "closed") {
    return chat.blocked ? "Blocked" : "Closed";
  }
  if (chat.visitor_online) {
    return "On the website";
  }
  if (chat.visitor_left_at) {
    return `Left the website ${formatTimeAgo(chat.visitor_left_at, now)}`;
  }
  return chat.waiting_since ? `Waiting ${formatWaitTime(chat.waiting_since, now)}` : "Replied";
}

export function replyPlaceholder(conversation: Conversation): string {
  const channel =
    (conversation.visitor_left_at || conversation.reach.next?.text_only) && nextReplyChannel(conversation);
  const name = firstName(conversation.name);
  return ["Reply", name && `to ${name}`, channel && `by ${CHANNEL_NAMES[channel]}`].filter(Boolean).join(" ");
}

/** Who wrote a reply. */
export function replyAuthor({ agent, by_link, user_id, from_integration }: Message, userId: string): string {
  if (from_integration) {
    return "Integration";
  }
  if ((agent?.id ?? user_id) === userId) {
    return "You";
  }
  return agent?.name ?? by_link ?? "A teammate";
}

/** All that a call's message says when there's no voicemail. */
const CALL_LABEL = /^\((Missed|Answered) call\)$/;

export const isWordlessCall = ({ channel, body, files }: Message) =>
  channel === "call" && !files && CALL_LABEL.test(body);

export const wasTexted = ({ author, channel }: Message) => author === "visitor" && channel === "sms";
