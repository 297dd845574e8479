/** Which way a delivery goes, and to whom. */
import type { Delivery } from "./types.ts";

/** A mail has an address for a number, no segments, and ends with "sent". */
export function isMail({ provider }: Delivery): boolean {
  return provider === "mail";
}

import type { Recipient } from "./types.ts";

export function isForCustomer({ kind }: Delivery): boolean {
  return kind === "customer_answer" || kind === "customer_receipt";
}

/** Whether their number takes more than tests. */
export function isTexted({ verified, disabled_reason }: Recipient): boolean {
  return verified && !disabled_reason;
}
