/** Languages and limits for urgent keywords. */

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
