import { expect, test } from "vitest";
import { linkify } from "../src/conversations/linkify.ts";

const linked = (text: string) => linkify(text).filter(({ href }) => href);

test.each([
  ["Ring 07700 900121.", "07700 900121", "tel:07700900121"],
  ["(415) 555-2671, after five", "(415) 555-2671", "tel:4155552671"],
  ["رقمي +1 415 555 0188", "+1 415 555 0188", "tel:+14155550188"],
  ["030 / 1234567", "030 / 1234567", "tel:0301234567"],
  ["Tel. 030/1234567", "030/1234567", "tel:0301234567"],
  ["Oakland CA 94601 415-555-0145", "415-555-0145", "tel:4155550145"],
  ["Boston 02134-1234 (617) 555-0145", "(617) 555-0145", "tel:6175550145"],
  ["+1 415 555 0145 94601", "+1 415 555 0145", "tel:+14155550145"],
  ["unit 4,4155550145x12", "4155550145", "tel:4155550145"],
  ["415-555-0145 Main St", "415-555-0145", "tel:4155550145"],
  ["cell #415\u00a0555‑0145", "415\u00a0555‑0145", "tel:4155550145"],
  ["10115 +49 301 234 5678", "+49 301 234 5678", "tel:+493012345678"],
  ["612 34 56 78", "612 34 56 78", "tel:612345678"],
  ["Www.oak.example/book", "Www.oak.example/book", "https://www.oak.example/book"],
  ["write to ada+home@example.co.uk!", "ada+home@example.co.uk", "mailto:ada+home@example.co.uk"],
  ["see www.example.com/a_b.", "www.example.com/a_b", "https://www.example.com/a_b"],
  ["(www.a.example)", "www.a.example", "https://www.a.example"],
  ["Open “https://a.example/pay”.", "https://a.example/pay", "https://a.example/pay"],
  ["‘https://a.example/pay’…", "https://a.example/pay", "https://a.example/pay"],
  [
    "(see https://a.example/Trap_(plumbing))",
    "https://a.example/Trap_(plumbing)",
    "https://a.example/Trap_(plumbing)",
  ],
  ["(https://example.com/07700900121)", "https://example.com/07700900121", "https://example.com/07700900121"],
])("%s", (text, label, href) => {
  expect(linked(text)).toEqual([{ text: label, href }]);
  expect(
    linkify(text)
      .map((piece) => piece.text)
      .join(""),
  ).toBe(text);
});

test.each([
  ["We are at 12 Mill Road, Bristol BS1 4DJ, side door", "12 Mill Road, Bristol BS1 4DJ"],
  ["350 5th Ave please", "350 5th Ave"],
  ["9 Elm Close, I am in all day", "9 Elm Close"],
  ["Bitte zur Hauptstraße 12a, 10115 Berlin kommen", "Hauptstraße 12a, 10115 Berlin"],
  ["au 8 rue de la Paix", "8 rue de la Paix"],
  ["en Calle Mayor, 5", "Calle Mayor, 5"],
])("links %s to a map", (text, street) => {
  expect(linked(text)).toEqual([{ text: street, href: expect.stringContaining(encodeURIComponent(street)) }]);
});

test("doesn't link dates, times, prices, or distances", () => {
  for (const text of [
    "24.12.2026 1400",
    "2026-12-24 14:00",
    "08.00-12.00",
    "from 12000 - 15000",
    "£2400-3100",
    "Order 2024-123456",
    "94601-1234",
    "02134-1234",
    "94601 555-0145",
    "Order #4155550145",
    "1/2/27-1/15/27",
    "9 m from the road",
    "javascript:alert(1)",
  ]) {
    expect(linked(text), text).toEqual([]);
  }
});
