/** Client-side settings validation. Errors are keyed by the API's field names. */
import { locale } from "@deskbell/core/time/locale.ts";
import type { Settings } from "../types.ts";
import { KEYWORDS_MAX } from "./keyword-languages.ts";

export type SettingsErrors = Readonly<Record<string, string>>;

const CAP_MAX = 100_000;
const PRICE = /^\d{1,4}(\.\d{1,6})?$/;

const isWithin = (value: number, min: number, max: number) =>
  Number.isInteger(value) && value >= min && value <= max;
const formatNumber = (value: number) => value.toLocaleString(locale());

export function validateSettings(settings: Settings): SettingsErrors {
  const { customer_reply_after_s, unassigned_after_s, customer_texts, price_per_segment: amount } = settings;
  const keywordCount = Object.values(settings.urgent_words).flat().length;
  const isPriceInvalid = amount && !(PRICE.test(amount) && Number(amount) <= 1_000);
  const capError = `Enter a whole number from 0 to ${formatNumber(CAP_MAX)}.`;

  return {
    ...(!isWithin(customer_reply_after_s ?? 0, 0, 3_600) && {
      customer_reply_after_s: `Enter a whole number from 0 to ${formatNumber(3_600)} (1 hour).`,
    }),
    ...(!isWithin(unassigned_after_s, 60, 86_400) && {
      unassigned_after_s: `Enter a whole number from 1 to ${formatNumber(1_440)} (1 day).`,
    }),
    ...(keywordCount > KEYWORDS_MAX && {
      urgent_words: `You can have up to ${formatNumber(KEYWORDS_MAX)} keywords. Remove ${formatNumber(keywordCount - KEYWORDS_MAX)}.`,
    }),
    ...(!isWithin(customer_texts?.daily_cap_segments ?? 0, 0, CAP_MAX) && {
      "customer_texts/daily_cap_segments": capError,
    }),
    ...(!isWithin(settings.daily_cap_segments, 0, CAP_MAX) && { daily_cap_segments: capError }),
    ...(isPriceInvalid && {
      price_per_segment: "Enter a price like 0.0083, with up to six decimal places.",
    }),
  };
}

/** Returns the error for a field or any of its subfields. */
export function findFieldError(errors: SettingsErrors, field: string): string | undefined {
  return Object.entries(errors).find(([name]) => name === field || name.startsWith(`${field}/`))?.[1];
}
