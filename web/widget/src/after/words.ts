import type { Locale } from "../contract.ts";
import { words as ar } from "./words/ar.ts";
import { words as de } from "./words/de.ts";
import { words as en } from "./words/en.ts";
import { words as es } from "./words/es.ts";
import { words as fr } from "./words/fr.ts";
import { words as pt } from "./words/pt.ts";

export type Words = Record<keyof typeof en, string>;

export const WORDS: Record<Locale, Words> = { en, es, fr, de, pt, ar };
