/** Detects URLs, email addresses, phone numbers, and street addresses in messages. */
import { safeHttpUrl } from "./strings.ts";

interface TextSegment {
  text: string;
  href?: string;
}

const WEB_URL = /(?:https?:\/\/|\bwww\.)[^\s<>"]*[^\s<>".,;:!?)\]}']/u;
const EMAIL = /(?<![\w.+-])[\w.+-]{1,64}@[\w-]+(?:\.[\w-]+)+/u;
const STREET_SUFFIXES =
  "[Ss]treet|[Rr]oad|[Aa]venue|[Ll]ane|Drive|Close|Way|Court|Place|Crescent|Terrace|Gardens|Boulevard|St|Rd|Ave|Ln|Dr|Blvd";
const NAME = String.raw`\p{Lu}[\p{L}'’-]{0,30}`;
const STREET = new RegExp(
  [
    String.raw`\b\d{1,5}[a-zA-Z]? (?:(?:${NAME}|\d{1,3}(?:st|nd|rd|th)) ){1,3}(?:${STREET_SUFFIXES})\b`,
    String.raw`(?<!\p{L})${NAME}(?:straße|strasse|str\.|weg|platz|allee|gasse| Straße| Str\.) ?\d{1,4}[a-z]?\b`,
    String.raw`\b\d{1,4},? (?:[Rr]ue|[Aa]venue|[Bb]oulevard) (?:d\p{L}{1,2} |la ){0,2}${NAME}`,
    String.raw`\b(?:[Cc]alle|[Aa]venida|[Rr]ua) (?:d\p{L}{1,2} |la )?(?:${NAME},? ){1,3}\d{1,5}\b`,
  ].join("|"),
  "u",
);
/** A city and postal code after the street, as in ", Bristol BS1 4DJ" or ", 10115 Berlin". */
const TOWN = new RegExp(
  String.raw`(?:, (?:\d{4,5} )?(?!I\b)${NAME})?(?:,? [A-Z]{1,2}\d[A-Z\d]? ?\d[A-Z]{2}\b)?`,
  "u",
);
const PHONE_NUMBER =
  /(?<!(?:[Oo]rder|[Ii]nvoice|[Rr]ef|[Ss]erial|[Mm]odel|[Pp]art)(?: (?:no|number))?[.:]? )(?<![\p{L}\d$£€#.,/-])\+?\(?\d{1,15}(?:[ ./)(-]{1,3}\d{1,12}){0,6}(?![\p{L}\d:])/u;
const DATE = /^(\d{4}-\d\d-\d\d|\d\d?[./-]\d\d?[./-](\d\d|\d{4}))( |$)/;

const MATCHERS: readonly (readonly [pattern: string, href: (text: string) => string | null])[] = [
  [WEB_URL.source, (text) => safeHttpUrl(text.replace(/^www/, "https://www"))],
  [EMAIL.source, (text) => `mailto:${text}`],
  [
    `(?:${STREET.source})${TOWN.source}`,
    (text) => `https://www.google.com/maps/search/?api=1&query=${encodeURIComponent(text)}`,
  ],
  [PHONE_NUMBER.source, toTelUri],
];

/** Rejects short digit sequences, which are usually prices, times, or order numbers. */
function toTelUri(text: string): string | null {
  const number = text.replace(/^(\+\d+) ?\(0\)/, "$1").replace(/[^+\d]/g, "");
  const isRange = /^[1-9]\d* ?- ?\d+$/.test(text);
  return /^(\+\d{7,15}|\d{9,15})$/.test(number) && !DATE.test(text) && !isRange ? `tel:${number}` : null;
}

/** Each matcher sees only the text that earlier matchers didn't link. */
export function linkify(text: string): readonly TextSegment[] {
  let segments: TextSegment[] = [{ text }];
  for (const [pattern, toHref] of MATCHERS)
    segments = segments.flatMap((segment) => {
      if (segment.href) return segment;
      return segment.text.split(new RegExp(`(${pattern})`, "u")).map((part, index) => {
        const href = index % 2 === 1 && toHref(part);
        return href ? { text: part, href } : { text: part };
      });
    });
  return segments.filter((segment) => segment.text !== "");
}
