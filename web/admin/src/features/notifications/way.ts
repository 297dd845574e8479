/** Which way a delivery goes, and to whom. */
import type { Delivery } from "./types.ts";

/** A mail has an address for a number, no segments, and ends with "sent". */
export function isMail({ provider }: Delivery): boolean {
  return provider === "mail";
}

export function isForCustomer({ kind }: Delivery): boolean {
  return kind === "customer_answer" || kind === "customer_receipt";
}
