/** Strings for the Integrations page. */

import { formatUpcoming } from "@deskbell/core/time/format.ts";
import { locale } from "@deskbell/core/time/locale.ts";
import { isSending, type WebhookDelivery } from "./job-status.ts";
import type { Webhook, WebhookEvent } from "./queries.ts";

export const EVENTS: Readonly<Record<WebhookEvent, { name: string; hint: string }>> = {
  "chat.started": { name: "New chat", hint: "A customer starts a chat." },
  "chat.waiting": { name: "Unanswered chat", hint: "Sent with each reminder." },
  "chat.closed": { name: "Chat closed", hint: "Someone closes a chat." },
  "chat.rated": { name: "Chat rated", hint: "The customer answers “Was this chat helpful?”" },
  "chat.updated": { name: "Chat updated", hint: "Someone changes the outcome or job details." },
};

export const EVENT_NAMES = Object.keys(EVENTS) as readonly WebhookEvent[];

export const DISABLED_REASONS: Readonly<Record<NonNullable<Webhook["off_reason"]>, string>> = {
  by_hand: "This webhook was turned off manually. Events that occur while it's off won't be sent.",
  gone: "The endpoint returned 410 Gone. Update the URL and turn the webhook back on, or remove it.",
  failing:
    "Turned off after five days of failures. Fix the error shown in the log and turn the webhook back on, or remove it.",
};

/** Only the host is shown, because the path can be a secret, as in Slack URLs. */
export const webhookHost = ({ url }: Webhook) => new URL(url).host;

/** Falls back to the raw name for events added by a newer server. */
export function eventName(event: string): string {
  if (event === "test") {
    return "Test";
  }
  return EVENT_NAMES.includes(event as WebhookEvent) ? EVENTS[event as WebhookEvent].name : event;
}

/** "200 in 0.3 sec", "500, retrying at 2:10 PM". */
export function formatOutcome(job: WebhookDelivery, now: number): string {
  if (isSending(job)) {
    return "sending";
  }
  const { state, last_status, last_ms, next_at } = job;
  const status = last_status ?? "no response";
  if (state === "failed") {
    return last_status ? `${last_status}, failed` : "failed";
  }
  if (next_at) {
    return `${status}, retrying ${formatUpcoming(next_at, now)}`;
  }
  const seconds = Math.max(0.1, (last_ms ?? 0) / 1_000);
  return `${status} in ${seconds.toLocaleString(locale(), { maximumFractionDigits: 1 })} sec`;
}
