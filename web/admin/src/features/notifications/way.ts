/** Helpers for a delivery's channel and recipient. */
import { kindNamed } from "./kinds.ts";
import type { Delivery, Recipient } from "./types.ts";

/** Emails store the address in the phone field, have no segments, and end at "sent". */
export function isMail({ provider }: Delivery): boolean {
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
  return !isMail(delivery) && !isPush(delivery) && !isCall(delivery);
}

export function arrivedAt(delivery: Delivery): string {
  return (isPush(delivery) && delivery.shown_at) || delivery.updated_at;
}

/** Groups deliveries by recipient, with each push notification first. */
export function alertsFirst(deliveries: readonly Delivery[]): Delivery[] {
  const place = ({ recipient }: Delivery) =>
    deliveries.findIndex((one) => one.recipient?.id === recipient?.id);
  return deliveries.toSorted((a, b) => place(a) - place(b) || Number(isPush(b)) - Number(isPush(a)));
}

export function isForCustomer({ kind }: Delivery): boolean {
  return kindNamed(kind)?.forCustomer === true;
}

/** Whether the recipient gets real texts, not just tests. */
export function isTexted({ verified, disabled_reason }: Recipient): boolean {
  return verified && !disabled_reason;
}
