/** Which way a delivery goes, and to whom. */
import { kindNamed } from "./kinds.ts";
import type { Delivery, Recipient } from "./types.ts";

/** A mail has an address for a number, no segments, and ends with "sent". */
export function isMail({ provider }: Delivery): boolean {
  return provider === "mail";
}

export function isForCustomer({ kind }: Delivery): boolean {
  return kindNamed(kind)?.forCustomer === true;
}

/** Whether their number takes more than tests. */
export function isTexted({ verified, disabled_reason }: Recipient): boolean {
  return verified && !disabled_reason;
}
