/** Whether the page speaks of another visitor than the one who wrote here: devices are shared. */
import type { Visitor } from "../chat/state.ts";

const FIELDS = ["email", "phone", "name"] as const;

/** What the page says of the visitor, as far as it is text: some pages hand over `null` and numbers. */
export function named(given: Partial<Record<keyof Visitor, unknown>>): Visitor {
  const visitor: Visitor = {};
  for (const field of FIELDS) {
    const text = given[field];
    if (typeof text === "string" && text.trim()) visitor[field] = text;
  }
  return visitor;
}

/**
 * The mail address decides, then the telephone number, then the name, of what the page says now and what it said before. If
 * it said nothing, the name does that the visitor typed, unless address or number agree.
 */
export function isSomebodyElse(now: Visitor, before: Visitor, typed: Visitor): boolean {
  let agree = false;
  for (const field of FIELDS) {
    if (now[field] && before[field]) return !isSame(now[field], before[field]);
    agree ||= !!now[field] && !!typed[field] && isSame(now[field], typed[field]);
  }
  return !agree && !!now.name && !!typed.name;
}

/** Whether all words of one are among those of the other: "José" is "Jose Miller". Addresses and numbers are one word. */
function isSame(one: string, other: string): boolean {
  const [few, many] = [wordsOf(one), wordsOf(other)].sort((a, b) => a.length - b.length) as [
    string[],
    string[],
  ];
  return !few.some((word) => !many.some((known) => known === word));
}

/** A number may lack its country, so its end counts. */
function wordsOf(text: string): string[] {
  const plain = text.toLowerCase().normalize("NFD").replace(/\p{M}/gu, "");
  const digits = plain.replace(/\D/g, "");
  return digits.length > 6 && !/[a-z]/.test(plain) ? [digits.slice(-7)] : (plain.match(/[^\s,]+/g) ?? []);
}
