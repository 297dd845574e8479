import type { Locale } from "../contract.ts";
import { strings as ar } from "./strings/ar.ts";
import { strings as de } from "./strings/de.ts";
import { strings as en } from "./strings/en.ts";
import { strings as es } from "./strings/es.ts";
import { strings as fr } from "./strings/fr.ts";
import { strings as pt } from "./strings/pt.ts";

export type Strings = Record<keyof typeof en, string>;

export const STRINGS: Record<Locale, Strings> = { en, es, fr, de, pt, ar };
