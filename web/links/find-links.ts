/**
 * Finds URLs, email addresses, phone numbers, and street addresses in messages. The widget bundles this, so it can use
 * only the array methods in `widget/build/safe-array-methods.ts`.
 */

interface TextSegment {
  text: string;
  href?: string;
}

interface Matcher {
  pattern: RegExp;
  toHref(text: string): string | null;
}

/** Punctuation at the end belongs to the sentence, except for a parenthesis that the URL opened. */
const WEB_URL =
  /(?:https?:\/\/|(?<![\w@.])www\.)[^\s<>"“”«»]*(?:[^\s<>"“”«».,;:!?)\]}'‘’…]|\)(?<=\((?!www\.)[^\s():/]{0,99}\)))/giu;
const EMAIL = /(?<![\w.+-])[\w.+-]{1,64}@[\w-]+(?:\.[\w-]+)+/gu;

const STREET_SUFFIXES =
  "[Ss]treet|[Rr]oad|[Aa]venue|[Ll]ane|Drive|Close|Way|Court|Place|Crescent|Terrace|Gardens|Boulevard|St|Rd|Ave|Ln|Dr|Blvd";
const NAME = String.raw`\p{Lu}[\p{L}'’-]{0,30}`;
const ENGLISH_STREET = String.raw`\b\d{1,5}[a-zA-Z]? (?:(?:${NAME}|\d{1,3}(?:st|nd|rd|th)) ){1,3}(?:${STREET_SUFFIXES})\b`;
const GERMAN_STREET = String.raw`(?<!\p{L})${NAME}(?:straße|strasse|str\.|weg|platz|allee|gasse| Straße| Str\.) ?\d{1,4}[a-z]?\b`;
const FRENCH_STREET = String.raw`\b\d{1,4},? (?:[Rr]ue|[Aa]venue|[Bb]oulevard) (?:d\p{L}{1,2} |la ){0,2}${NAME}`;
const IBERIAN_STREET = String.raw`\b(?:[Cc]alle|[Aa]venida|[Rr]ua) (?:d\p{L}{1,2} |la )?(?:${NAME},? ){1,3}\d{1,5}\b`;
/** A city and postal code after the street, as in ", Bristol BS1 4DJ" or ", 10115 Berlin". */
const TOWN = String.raw`(?:, (?:\d{4,5} )?(?!I\b)${NAME})?(?:,? [A-Z]{1,2}\d[A-Z\d]? ?\d[A-Z]{2}\b)?`;
const ADDRESS = new RegExp(
  `(?:${ENGLISH_STREET}|${GERMAN_STREET}|${FRENCH_STREET}|${IBERIAN_STREET})${TOWN}`,
  "gu",
);

const REFERENCE_LABEL = "(?:order|invoice|ref|serial|model|part)(?: no| number)?[.:]? #?";
const SEPARATOR = "[ \u00a0./)(‑–-]";
const DIGIT_GROUPS = String.raw`\d{1,15}(?:${SEPARATOR}{1,3}\d{1,12}){0,6}`;
/** Skips digits that belong to a word, price, time, or reference number. An extension may follow. */
const phonePattern = (number: string) =>
  new RegExp(
    String.raw`(?<!${REFERENCE_LABEL}|[\p{L}\d$£€+]|\w-|\d\.)${number}(?=x\d|(?![\p{L}\d]|:\d))`,
    "giu",
  );
/** Has an international prefix and a country code other than 1. */
const OVERSEAS_NUMBER = phonePattern(String.raw`\(?(?:\+|(?<!\d )(?:011 |00(?=\d\d )))(?!1)${DIGIT_GROUPS}`);
/** Its fixed shape separates it from a ZIP code or house number on either side. */
const NORTH_AMERICAN_NUMBER = phonePattern(
  String.raw`(?:\+?1[ \u00a0.-]?)?\(?[2-9]\d\d${SEPARATOR}{0,3}\d{3}${SEPARATOR}{0,3}\d{4}`,
);
const OTHER_NUMBER = phonePattern(String.raw`(?<![#,/])\(?${DIGIT_GROUPS}`);

/** Shorter numbers are usually prices or times. Only a number with a prefix has more than 11 digits. */
const DIALABLE = /^(\+\d{7,15}|0\d{8,14}|\d{9,11})$/;
const DATE = /^(\d{4}-\d\d-\d\d|\d\d?[./-]\d\d?[./-](\d\d|\d{4}))([ –-]|$)/;
const RANGE = /^[1-9][\d.]* ?[–-] ?[\d.]+$/;
const ZIP_PLUS_FOUR = /^\(?\d{5}[ ‑–-]\d{4}$/;

/** Each matcher sees only the text that earlier matchers didn't link. */
const MATCHERS: readonly Matcher[] = [
  { pattern: WEB_URL, toHref: (text) => text.replace(/^www/i, "https://www").replace(/^http/i, "http") },
  { pattern: EMAIL, toHref: (text) => `mailto:${text}` },
  { pattern: OVERSEAS_NUMBER, toHref: toTelUri },
  { pattern: NORTH_AMERICAN_NUMBER, toHref: toTelUri },
  {
    pattern: ADDRESS,
    toHref: (text) => `https://www.google.com/maps/search/?api=1&query=${encodeURIComponent(text)}`,
  },
  {
    pattern: OTHER_NUMBER,
    toHref: (text) =>
      [DATE, RANGE, ZIP_PLUS_FOUR].some((shape) => shape.test(text)) ? null : toTelUri(text),
  },
];

function toTelUri(text: string): string | null {
  const number = text.replace(/(\d) ?\(0\)/, "$1").replace(/[^+\d]/g, "");
  return DIALABLE.test(number) ? `tel:${number}` : null;
}

/** Splits text into links and the text between them. */
export function findLinks(text: string): readonly TextSegment[] {
  let segments: TextSegment[] = [{ text }];
  for (const matcher of MATCHERS) {
    const next: TextSegment[] = [];
    for (const segment of segments) {
      next.push(...(segment.href ? [segment] : split(segment.text, matcher)));
    }
    segments = next;
  }
  return segments.filter((segment) => segment.text !== "");
}

function split(text: string, { pattern, toHref }: Matcher): TextSegment[] {
  const segments: TextSegment[] = [];
  let end = 0;
  for (const { 0: match, index } of text.matchAll(pattern)) {
    const href = toHref(match);
    if (!href) {
      continue;
    }
    segments.push({ text: text.slice(end, index) }, { text: match, href });
    end = index + match.length;
  }
  segments.push({ text: text.slice(end) });
  return segments;
}

/** The phone numbers in a text, as they were typed. Only the server knows whether they're valid. */
export function findPhoneNumbers(text: string): string[] {
  const links = findLinks(text).filter(({ href }) => href?.startsWith("tel:"));
  return links.map((link) => link.text);
}
