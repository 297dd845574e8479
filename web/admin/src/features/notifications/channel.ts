/** Helpers for a delivery's channel and recipient. */
import { getKindInfo } from "./notice-kinds.ts";
import type { Delivery, Recipient } from "./types.ts";

/** Emails store the address in the phone field, have no segments, and end at "sent". */
export function isEmail({ provider }: Delivery): boolean {
  return provider === "mail";
}

/** A push notification is "sent" once the push service accepts it, and "delivered" once a device displays it. */
export function isPush({ provider }: Delivery): boolean {
  return provider === "push";
}

/** A call is "delivered" once the recipient presses 1. */
export function isCall({ provider }: Delivery): boolean {
  return provider === "call";
}

/** An unanswered call isn't an error. Escalation moves on to the next step. */
export function isUnanswered({ reason }: Delivery): boolean {
  return reason === "no_key" || reason === "not_picked_up";
}

export function isText(delivery: Delivery): boolean {
  return !isEmail(delivery) && !isPush(delivery) && !isCall(delivery);
}

export function deliveredAt(delivery: Delivery): string {
  return (isPush(delivery) && delivery.shown_at) || delivery.updated_at;
}

/** Groups deliveries by recipient, with each push notification first. */
export function sortPushFirst(deliveries: readonly Delivery[]): Delivery[] {
  const recipientIndex = ({ recipient }: Delivery) =>
    deliveries.findIndex((delivery) => delivery.recipient?.id === recipient?.id);
  return deliveries.toSorted(
    (a, b) => recipientIndex(a) - recipientIndex(b) || Number(isPush(b)) - Number(isPush(a)),
  );
}

export function isForCustomer({ kind }: Delivery): boolean {
  return getKindInfo(kind)?.forCustomer === true;
}

/** Whether the recipient gets real texts, not just tests. */
export function receivesTexts({ verified, disabled_reason }: Recipient): boolean {
  return verified && !disabled_reason;
}

/** Routing, time off, and quiet hours skip people on purpose. The daily limit and opt-outs need someone's attention. */
export function needsAttention({ explanation }: Delivery): boolean {
  return explanation ? !explanation.is_routine : false;
}
