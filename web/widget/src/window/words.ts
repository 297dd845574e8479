/** Everything the window says. A language that lacks a word does not compile. There is a window for each language. */
import type { Locale } from "../contract.ts";
import type { words as en } from "./words/en.ts";

export type Words = Record<keyof typeof en, string>;

/** Filled in by the build: this window's language, and what the names of all languages' modules end in. */
declare const BUILT_IN: [Locale, Words];
declare const WORDS_HASH: string;

const [ownLocale, own] = BUILT_IN;

export function builtIn(locale: Locale): Words | null {
  return locale === ownLocale ? own : null;
}

/** The words of a language; the window's own for what cannot be had, since the file may be that of another release. */
export async function wordsOf(locale: Locale): Promise<Words> {
  if (locale === ownLocale) return own;
  // Apart from the import, where the bundler would look for such files.
  const file = `./words-${locale}-${WORDS_HASH}.js`;
  try {
    const { words }: { words: Partial<Words> } = await import(file);
    return Object.assign(words, { ...own, ...words });
  } catch {
    return own;
  }
}
