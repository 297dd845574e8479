/** What a conversation is called wherever it is shown. */
import type { Conversation } from "../api/types.ts";

export function nameOf({ name, email, phone }: Conversation): string {
  return name?.trim() || email?.trim() || phone?.trim() || "Customer";
}

/** Words before a name that are no name themselves. */
const TITLES = /^(mr|mrs|ms|miss|dr|prof|herr|frau|sr|sra|m|mme|the|family)$/i;

/** One plain word: answers are texted in the company's name, so a visitor must not get an address or a number into them. */
export function firstName(name: string | null | undefined): string | null {
  const [word = ""] = name?.trim().split(/\s+/) ?? [];
  if (!/^[\p{Alphabetic}'’-]{1,30}$/u.test(word) || TITLES.test(word)) return null;
  const isAsWritten = word !== word.toLowerCase() && word !== word.toUpperCase();
  return isAsWritten ? word : word.toLowerCase().replace(/(^|-)./gu, (first) => first.toUpperCase());
}

/** Fills in `{name}`, or leaves it out with its comma, as `quick_reply.rs` does for the pages behind links. */
export function withName(text: string, name: string | null | undefined): string {
  const first = firstName(name);
  if (first) return text.replaceAll("{name}", first);
  return text
    .replace(/^\{name\}[, ]*(.?)/u, (_, next: string) => next.toUpperCase())
    .replace(/(,? )?\{name\}/g, "");
}
