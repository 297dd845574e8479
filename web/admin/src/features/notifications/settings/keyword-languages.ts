/** Languages and limits for urgent keywords. */
import { businessCountry } from "@deskbell/core/time/locale.ts";

export const KEYWORDS_MAX = 1_000;
export const KEYWORD_CHARS_MAX = 60;

/** Offered in the picker. Other saved languages are still shown. */
export const SUGGESTED_LANGUAGES = [
  "en",
  "es",
  "fr",
  "de",
  "pt",
  "it",
  "nl",
  "pl",
  "ro",
  "uk",
  "ru",
  "tr",
  "ar",
  "he",
  "hi",
  "vi",
  "tl",
  "ko",
  "ja",
  "zh",
] as const;

const NAMES = new Intl.DisplayNames("en", { type: "language" });

export function languageName(tag: string): string {
  try {
    return NAMES.of(tag) ?? tag;
  } catch {
    return tag;
  }
}

/** The language of the business's country comes first, then English, and then the rest by name. */
export function sortLanguages(tags: readonly string[]): string[] {
  const local = new Intl.Locale("und", { region: businessCountry() ?? "US" }).maximize().language;
  const rank = (tag: string) => ["en", local].lastIndexOf(tag);
  return tags.toSorted((a, b) => rank(b) - rank(a) || languageName(a).localeCompare(languageName(b)));
}
