/** Detects when the host page identifies someone other than the chat's owner, as on a shared device. */
import type { PageVisitor, Visitor } from "../chat/state.ts";
import type { VisitorDetails } from "../contract.ts";
import { tryOrNull } from "../ports/storage.ts";

type Claims = Partial<Record<keyof PageVisitor, unknown>>;

const FIELDS = ["email", "phone", "name"] as const;

/** Keeps only non-empty strings, since some pages pass `null` or numbers. */
export function pickContactFields(details: Partial<Record<keyof Visitor, unknown>>): Visitor {
  const visitor: Visitor = {};
  for (const field of FIELDS) {
    const text = details[field];
    if (typeof text === "string" && text.trim()) {
      visitor[field] = text;
    }
  }
  return visitor;
}

/** Token claims override the plain fields. Only the server checks the signature. */
export function toPageVisitor(details: VisitorDetails): PageVisitor {
  const { token } = details;
  const claims: Claims = (token && tryOrNull(() => decodeClaims(token))) || {};
  const person: PageVisitor = { ...pickContactFields(details), ...pickContactFields(claims) };
  if (claims.sub !== undefined) {
    person.sub = `${claims.sub}`;
  }
  return person;
}

/** `escape` lets the bytes be read as UTF-8. */
function decodeClaims(token: string): Claims {
  const base64 = (token.split(".")[1] as string).replace(/-/g, "+").replace(/_/g, "/");
  return JSON.parse(decodeURIComponent(escape(atob(base64))));
}

/**
 * Compares the host page's current and previous details by user ID, then email, phone, and name. If none are
 * comparable, falls back to what the visitor typed, where one match is enough.
 */
export function isDifferentVisitor(current: PageVisitor, previous: PageVisitor, typed: Visitor): boolean {
  if (current.sub && previous.sub) {
    return current.sub !== previous.sub;
  }
  let hasMatch = false;
  let hasMismatch = false;
  for (const field of FIELDS) {
    if (current[field] && previous[field]) {
      return !isLooseMatch(current[field], previous[field]);
    }
    if (current[field] && typed[field]) {
      const isMatch = isLooseMatch(current[field], typed[field]);
      hasMatch ||= isMatch;
      hasMismatch ||= !isMatch;
    }
  }
  return hasMismatch && !hasMatch;
}

/**
 * Whether one value's tokens are a subset of the other's: "José" matches "Jose Miller". Emails and phone numbers are
 * one token.
 */
function isLooseMatch(left: string, right: string): boolean {
  const [shorter, longer] = [tokenize(left), tokenize(right)].sort((a, b) => a.length - b.length) as [
    string[],
    string[],
  ];
  return !shorter.some((word) => !longer.some((known) => known === word));
}

/** Phone numbers use their last seven digits, since the country code may be missing. */
function tokenize(text: string): string[] {
  const normalized = text.toLowerCase().normalize("NFD").replace(/\p{M}/gu, "");
  const digits = normalized.replace(/\D/g, "");
  return digits.length > 6 && !/[a-z]/.test(normalized)
    ? [digits.slice(-7)]
    : (normalized.match(/[^\s,]+/g) ?? []);
}
