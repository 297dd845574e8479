/** Detects when the host page identifies someone other than the chat's owner, as on a shared device. */
import type { Person, Visitor } from "../chat/state.ts";
import type { Identified } from "../contract.ts";
import { attempt } from "../ports/memory.ts";

type Claims = Partial<Record<keyof Person, unknown>>;

const FIELDS = ["email", "phone", "name"] as const;

/** Keeps only non-empty strings, since some pages pass `null` or numbers. */
export function named(given: Partial<Record<keyof Visitor, unknown>>): Visitor {
  const visitor: Visitor = {};
  for (const field of FIELDS) {
    const text = given[field];
    if (typeof text === "string" && text.trim()) visitor[field] = text;
  }
  return visitor;
}

/** Token claims override the plain fields. Only the server checks the signature. */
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
 * Compares the host page's current and previous details by user ID, then email, phone, and name. If none are
 * comparable, falls back to the name the visitor typed, unless their email or phone matches.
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

/**
 * Whether one value's tokens are a subset of the other's: "José" matches "Jose Miller". Emails and phone numbers are
 * one token.
 */
function isSame(one: string, other: string): boolean {
  const [few, many] = [wordsOf(one), wordsOf(other)].sort((a, b) => a.length - b.length) as [
    string[],
    string[],
  ];
  return !few.some((word) => !many.some((known) => known === word));
}

/** Phone numbers use their last seven digits, since the country code may be missing. */
function wordsOf(text: string): string[] {
  const plain = text.toLowerCase().normalize("NFD").replace(/\p{M}/gu, "");
  const digits = plain.replace(/\D/g, "");
  return digits.length > 6 && !/[a-z]/.test(plain) ? [digits.slice(-7)] : (plain.match(/[^\s,]+/g) ?? []);
}
