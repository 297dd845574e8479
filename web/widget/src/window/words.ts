/** Widget strings. Each locale gets its own widget bundle, and a missing key is a compile error. */
import type { Locale } from "../contract.ts";
import type { words as en } from "./words/en.ts";

export type Words = Record<keyof typeof en, string>;

/** Filled in by the build: this bundle's locale and strings, and the hash in locale file names. */
declare const BUILT_IN: [Locale, Words];
declare const WORDS_HASH: string;

const [ownLocale, own] = BUILT_IN;

export function builtIn(locale: Locale): Words | null {
  return locale === ownLocale ? own : null;
}

/** Falls back to the built-in strings for anything missing, since the file may be from another release. */
export async function wordsOf(locale: Locale): Promise<Words> {
  if (locale === ownLocale) return own;
  // A separate variable keeps the bundler from resolving the import.
  const file = `./words-${locale}-${WORDS_HASH}.js`;
  try {
    const { words }: { words: Partial<Words> } = await import(file);
    return Object.assign(words, { ...own, ...words });
  } catch {
    return own;
  }
}
