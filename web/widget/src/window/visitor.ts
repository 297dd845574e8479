/** Whether the page speaks of another visitor than the one who wrote here: devices are shared. */
import type { Person, Visitor } from "../chat/state.ts";
import type { Identified } from "../contract.ts";
import { attempt } from "../ports/memory.ts";

type Claims = Partial<Record<keyof Person, unknown>>;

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

/** What stands in the token wins over what stands beside it. Only the server checks the signature. */
export function personOf(given: Identified): Person {
  const { token } = given;
  const claims: Claims = (token && attempt(() => claimsOf(token))) || {};
  const person: Person = { ...named(given), ...named(claims) };
  if (claims.sub !== undefined) person.sub = `${claims.sub}`;
  return person;
}

/** `escape` lets the bytes be read as UTF-8. */
function claimsOf(token: string): Claims {
  const base64 = (token.split(".")[1] as string).replace(/-/g, "+").replace(/_/g, "/");
  return JSON.parse(decodeURIComponent(escape(atob(base64))));
}

/**
 * The website's id decides, then the mail address, the telephone number, the name, of what the page says now and what it said
 * before. If it said nothing, the name does that the visitor typed, unless address or number agree.
 */
export function isSomebodyElse(now: Person, before: Person, typed: Visitor): boolean {
  if (now.sub && before.sub) return now.sub !== before.sub;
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
