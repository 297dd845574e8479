/** The display name for a conversation. */

import type { Conversation } from "../api/types.ts";
import { formatPhone } from "../phone.ts";

export function customerName({ name, email, phone }: Conversation): string {
  return name?.trim() || email?.trim() || formatPhone(phone?.trim() ?? "") || "Customer";
}

/** Prefixes that aren't first names. */
const HONORIFICS = /^(mr|mrs|ms|miss|dr|prof|herr|frau|sr|sra|m|mme|the|family)$/i;

/**
 * Accepts only an alphabetic word, so a visitor can't inject a URL or phone number into texts sent by the business.
 */
export function firstName(name: string | null | undefined): string | null {
  // "Phone 0199" is a placeholder for someone who texted or called.
  if (/^Phone \d{4}$/.test(name ?? "")) {
    return null;
  }
  const [word = ""] = name?.trim().split(/\s+/) ?? [];
  if (!/^[\p{Alphabetic}'’-]{1,30}$/u.test(word) || HONORIFICS.test(word)) {
    return null;
  }
  const isMixedCase = word !== word.toLowerCase() && word !== word.toUpperCase();
  return isMixedCase ? word : word.toLowerCase().replace(/(^|-)./gu, (first) => first.toUpperCase());
}

/** Fills in `{name}`, or removes it along with its comma. Mirrors `quick_reply.rs`, which the link pages use. */
export function interpolateName(text: string, name: string | null | undefined): string {
  const first = firstName(name);
  if (first) {
    return text.replaceAll("{name}", first);
  }
  return text
    .replace(/^\{name\}[, ]*(.?)/u, (_, next: string) => next.toUpperCase())
    .replace(/(,? )?\{name\}/g, "");
}
