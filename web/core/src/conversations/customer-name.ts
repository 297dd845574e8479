/** The display name for a conversation. */

import type { Conversation } from "../api/types.ts";

/** A visitor's digits are between 1000 and 9999, and come from the random end of the chat's ID. */
const LOWEST_DIGITS = 1000;
const DIGITS_RANGE = 9000;
const RANDOM_HEX_CHARS = 8;

/** A customer with no name is "Visitor 4821", as in the team's texts. Mirrors `visitor_name.rs`. */
export function customerName({ id, name }: Pick<Conversation, "id" | "name">): string {
  const digits = LOWEST_DIGITS + (Number.parseInt(id.slice(-RANDOM_HEX_CHARS), 16) % DIGITS_RANGE);
  return name?.trim() || `Visitor ${digits}`;
}

/** "Phone 0199" is a placeholder for someone who texted or called. */
export const isNameless = (name: string | null | undefined) => !name?.trim() || /^Phone \d{4}$/.test(name);

/** Prefixes that aren't first names. */
const HONORIFICS = /^(mr|mrs|ms|miss|dr|prof|herr|frau|sr|sra|m|mme|the|family)$/i;

/**
 * Accepts only an alphabetic word, so a visitor can't inject a URL or phone number into texts sent by the business.
 */
export function firstName(name: string | null | undefined): string | null {
  if (isNameless(name)) {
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
