import type { Locale } from "../contract.ts";
import { words as ar } from "./strings/ar.ts";
import { words as de } from "./strings/de.ts";
import { words as en } from "./strings/en.ts";
import { words as es } from "./strings/es.ts";
import { words as fr } from "./strings/fr.ts";
import { words as pt } from "./strings/pt.ts";

export type Strings = Record<keyof typeof en, string>;

export const STRINGS: Record<Locale, Strings> = { en, es, fr, de, pt, ar };
