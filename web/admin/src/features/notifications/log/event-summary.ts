/** Groups deliveries by event and summarizes each event's outcome. */

import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { formatLogTime } from "@deskbell/core/time/format.ts";
import {
  deliveredAt,
  isCall,
  isEmail,
  isForCustomer,
  isPush,
  isUnanswered,
  needsAttention,
} from "../channel.ts";
import { NOTICE_KINDS } from "../notice-kinds.ts";
import { scheduledSendTime } from "../scheduled-time.ts";
import { DELIVERY_STEPS, STEP_LABELS, stepTitle } from "../strings.ts";
import type { Delivery, DeliveryStep } from "../types.ts";
import { formatLatency } from "./format.ts";

export type LogEvent = readonly [Delivery, ...Delivery[]];

/** Preserves the order of first appearance. */
export function groupByEvent(deliveries: readonly Delivery[]): LogEvent[] {
  const events = new Map<string, LogEvent>();
  for (const delivery of deliveries) {
    const existing = events.get(delivery.event_id);
    events.set(delivery.event_id, existing ? [...existing, delivery] : [delivery]);
  }
  return [...events.values()];
}

/** The delivery was unnecessary or turned off in settings. */
const INTENTIONAL_SKIP_REASONS: readonly Delivery["reason"][] = [
  "answered",
  "away",
  "blocked",
  "customer_texts_off",
  "kept_for_answers",
  "mail_off",
  "many_chats",
  "no_number",
  "not_in_turn",
  "overtaken",
  "recipient_removed",
  "same_number",
  "seen",
  "taken_up",
  "text_arrived",
  "type_off",
];

const isSameRecipient = (delivery: Delivery, other: Delivery) =>
  delivery.recipient?.id === other.recipient?.id;

const isSentOrPending = ({ step }: Delivery) => !["failed", "unknown", "not_sent"].includes(step);

/** Texts normally leave within a second. */
const STUCK_AFTER_MS = 60_000;

/** Whether it should have been sent by now, but is still in the queue. */
function isStuck(delivery: Delivery, now: number): boolean {
  const { step, due_at, waits_for_return } = delivery;
  if ((step !== "queued" && step !== "sending") || waits_for_return) {
    return false;
  }

  // The daily limit and a blocked IP address hold a text by moving its due time.
  const isHeld = ["daily_cap", "many_chats"].includes(delivery.reason ?? "") && needsAttention(delivery);
  return isHeld || now - Date.parse(due_at) > STUCK_AFTER_MS;
}

/** A push notification counts only once displayed, and a call only once confirmed by keypress. */
const countsAsNotified = (delivery: Delivery) =>
  isPush(delivery) || isCall(delivery) ? delivery.step === "delivered" : isSentOrPending(delivery);

/** Ignores an undelivered push notification if the recipient also has a text or email. */
function relevantDeliveries(event: LogEvent): Delivery[] {
  const hasTextOrEmail = (push: Delivery) =>
    event.some((delivery) => !isPush(delivery) && !isCall(delivery) && isSameRecipient(delivery, push));
  return event.filter(
    (delivery) => !isPush(delivery) || countsAsNotified(delivery) || !hasTextOrEmail(delivery),
  );
}

/** An unsent delivery counts if no one was notified, or if the chat flags it too. */
export function missedDeliveries(event: LogEvent, now: number): Delivery[] {
  const isAnyoneNotified = event.some(countsAsNotified);
  return relevantDeliveries(event).filter((delivery) => {
    if (isCall(delivery)) {
      return delivery.step === "failed" && !isUnanswered(delivery);
    }
    if (isStuck(delivery, now)) {
      return true;
    }
    if (
      isSentOrPending(delivery) ||
      delivery.acknowledged_at ||
      INTENTIONAL_SKIP_REASONS.includes(delivery.reason)
    ) {
      return false;
    }
    return delivery.step !== "not_sent" || !isAnyoneNotified || needsAttention(delivery);
  });
}

/** The customer's name, or the notification kind if there's no chat. */
export function eventTitle(event: LogEvent): string {
  return customerOf(event) ?? NOTICE_KINDS[event[0].kind].title;
}

function customerOf(event: LogEvent): string | undefined {
  const { conversation_id: id, customer } =
    event.find((delivery) => typeof delivery.customer === "string") ?? {};
  return id ? customerName({ id, name: customer ?? null }) : customer;
}

/** "Urgent chat · delivered to Lena in 3 sec", "New chat · didn't reach Ben · sent to Lena". */
export function summarizeEvent(event: LogEvent, now: number): string {
  const [missed, ...more] = missedDeliveries(event, now);
  const summary = missed ? describeMissed([missed, ...more], event) : describeNotified(event, now);
  if (customerOf(event)) {
    return `${NOTICE_KINDS[event[0].kind].title} · ${summary}`;
  }
  return summary.charAt(0).toUpperCase() + summary.slice(1);
}

function recipientName(delivery: Delivery): string {
  if (isForCustomer(delivery)) {
    return "the customer";
  }
  return delivery.recipient?.name ?? "anyone";
}

function describeMissed(missed: LogEvent, event: LogEvent): string {
  const [first] = missed;
  const people = new Set(missed.map(({ recipient }) => recipient?.id ?? null)).size;
  const verb = missedVerb(missed);

  const [notified, ...alsoNotified] = bestPerRecipient(event).filter(
    (delivery) =>
      ["sent", "delivered"].includes(delivery.step) &&
      !missed.some((other) => isSameRecipient(delivery, other)),
  );
  const others = notified ? ` · sent to ${formatNames([notified, ...alsoNotified])}` : "";

  if (people > 1) {
    return `${verb} ${people} people${others}`;
  }

  const hasOtherChannel = event.some(
    (delivery) => delivery !== first && countsAsNotified(delivery) && isSameRecipient(delivery, first),
  );
  const subject = hasOtherChannel ? `the ${channelNoun(first)} ` : "";
  return `${subject}${verb} ${recipientName(first)}${others}`;
}

function missedVerb(missed: LogEvent): string {
  if (missed.every(isSentOrPending)) {
    return "still waiting to reach";
  }
  return missed.every(({ step }) => step === "unknown") ? "may not have reached" : "didn't reach";
}

function channelNoun(delivery: Delivery): string {
  if (isCall(delivery)) {
    return "call";
  }
  return isEmail(delivery) ? "email" : "text";
}

function formatNames([first, ...more]: LogEvent): string {
  const [second] = more;
  if (!second) {
    return recipientName(first);
  }
  return `${recipientName(first)} and ${more.length > 1 ? `${more.length} more` : recipientName(second)}`;
}

/** Each recipient's most successful delivery, best first. */
function bestPerRecipient(event: LogEvent): Delivery[] {
  const rank = (delivery: Delivery) =>
    (isSentOrPending(delivery) ? 0 : DELIVERY_STEPS.length) + DELIVERY_STEPS.indexOf(delivery.step);
  return relevantDeliveries(event)
    .toSorted((a, b) => rank(a) - rank(b) || Date.parse(deliveredAt(a)) - Date.parse(deliveredAt(b)))
    .filter((delivery, index, all) => all.findIndex((other) => isSameRecipient(delivery, other)) === index);
}

function describeNotified(event: LogEvent, now: number): string {
  const [first, ...more] = event.filter((delivery) => !isCall(delivery));
  const calls = event.filter(isCall);
  const [called, ...alsoCalled] = calls.filter(
    (delivery) => isUnanswered(delivery) || ["sending", "sent"].includes(delivery.step),
  );
  const confirmed = calls.find(countsAsNotified);
  const callSummary = confirmed
    ? `${recipientName(confirmed)} pressed 1`
    : called && `called ${formatNames([called, ...alsoCalled])}`;
  if (first) {
    return [describeProgress([first, ...more], now), callSummary].filter(Boolean).join(" · ");
  }
  return confirmed || calls.length > 1
    ? (callSummary ?? "no one was called")
    : `call to ${recipientName(event[0])}: ${stepTitle(event[0]).toLowerCase()}`;
}

function describeProgress(event: LogEvent, now: number): string {
  const people = bestPerRecipient(event);
  const [best = event[0]] = people;

  const scheduledTime = scheduledSendTime(best);
  if (scheduledTime) {
    const status = best.reason === "carrier_busy" ? "not delivered, retry scheduled for" : "scheduled for";
    return `${status} ${formatLogTime(scheduledTime, now)}`;
  }
  if (best.step === "not_sent" && event.some(({ reason }) => reason === "overtaken")) {
    return "included in another text";
  }
  if (best.step !== "delivered" && best.step !== "sent") {
    return STEP_LABELS[best.step].title.toLowerCase();
  }

  const describeSteps = (steps: readonly DeliveryStep[], describe: (group: LogEvent) => string) => {
    const [first, ...more] = people.filter(({ step }) => steps.includes(step));
    return first ? [describe([first, ...more])] : [];
  };

  return [
    ...describeSteps(["delivered"], (group) => describeDelivered(group, event)),
    ...describeSteps(
      ["sent"],
      (group) => `${group.every(isEmail) ? "emailed" : "sent"} to ${formatNames(group)}`,
    ),
    ...describeSteps(["sending", "queued"], (group) => `pending for ${formatNames(group)}`),
  ].join(" · ");
}

/** Includes the time to first delivery, counting any time a text waited on a push notification. */
function describeDelivered(group: LogEvent, event: LogEvent): string {
  const [first] = group;
  const { due_at } = event.find((delivery) => isPush(delivery) && isSameRecipient(delivery, first)) ?? first;
  const who = isForCustomer(first) ? "delivered" : `delivered to ${formatNames(group)}`;
  const channel = group.every(isPush) ? " by push" : "";
  const qualifier = group.length > 1 ? ", first" : "";
  return `${who}${channel}${qualifier} in ${formatLatency({ ...first, due_at }, "short")}`;
}
