/** Strings needed before the widget loads. */
import type { Locale } from "../contract.ts";

/** The button label, and the text of the fallback link shown if the widget fails to load. */
export const STRINGS: Record<Locale, [chat: string, sorry: string]> = {
  en: ["Chat with us", "Chat unavailable – contact us"],
  es: ["Chatea con nosotros", "Chat no disponible – contáctanos"],
  fr: ["Discuter avec nous", "Chat indisponible – contactez-nous"],
  de: ["Mit uns chatten", "Chat offline – Kontakt"],
  pt: ["Fale conosco", "Chat indisponível – fale conosco"],
  ar: ["تحدث معنا", "الدردشة غير متاحة – اتصل بنا"],
};

/** Maps a language tag to a supported locale, defaulting to English. */
export function resolveLocale(tag: string): Locale {
  const language = tag.slice(0, 2).toLowerCase() as Locale;
  return STRINGS[language] ? language : "en";
}
