/** Which way a delivery goes, and to whom. */
import { kindNamed } from "./kinds.ts";
import type { Delivery, Recipient } from "./types.ts";

/** A mail has an address for a number, no segments, and ends with "sent". */
export function isMail({ provider }: Delivery): boolean {
  return provider === "mail";
}

/** An alert in the app: "sent" once the push service has it, "delivered" once a device has shown it. */
export function isPush({ provider }: Delivery): boolean {
  return provider === "push";
}

/** A phone call: "delivered" once 1 is pressed. */
export function isCall({ provider }: Delivery): boolean {
  return provider === "call";
}

/** A call that was made and not taken. That is no fault: the next step follows. */
export function isUnanswered({ reason }: Delivery): boolean {
  return reason === "no_key" || reason === "not_picked_up";
}

export function isText(delivery: Delivery): boolean {
  return !isMail(delivery) && !isPush(delivery) && !isCall(delivery);
}

export function arrivedAt(delivery: Delivery): string {
  return (isPush(delivery) && delivery.shown_at) || delivery.updated_at;
}

/** Each person's alert stands above their text. */
export function alertsFirst(deliveries: readonly Delivery[]): Delivery[] {
  const place = ({ recipient }: Delivery) =>
    deliveries.findIndex((one) => one.recipient?.id === recipient?.id);
  return deliveries.toSorted((a, b) => place(a) - place(b) || Number(isPush(b)) - Number(isPush(a)));
}

export function isForCustomer({ kind }: Delivery): boolean {
  return kindNamed(kind)?.forCustomer === true;
}

/** Whether their number takes more than tests. */
export function isTexted({ verified, disabled_reason }: Recipient): boolean {
  return verified && !disabled_reason;
}
