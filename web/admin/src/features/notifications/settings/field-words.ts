/** Setting names and formatted values for the conflict dialog. */

import { KINDS } from "../kinds.ts";
import type { CustomerTexts } from "../types.ts";
import { counted, countryName, price } from "../words.ts";
import type { Change, Field } from "./merge.ts";
import { summary } from "./nights.ts";

const NAMES: Record<Field, string> = {
  enabled: "Text messages",
  business_name: "Business name",
  time_zone: "Time zone",
  country: "Country",
  types: "Notification types",
  customer_reply_after_s: "Customer reply delay",
  unassigned_after_s: "Unanswered chat delay",
  urgent_words: "Urgent keywords",
  other_scripts: "Include non-Latin text",
  visitor_may_mark_urgent: "Let customers mark messages as urgent",
  quiet_hours: "Quiet hours",
  opening_hours: "Business hours",
  daily_cap_segments: "Daily limit",
  price_per_segment: "Price per text",
  currency: "Currency",
  customer_texts: "Offline replies",
  mail_customers: "Email unread replies",
  acknowledge_texts: "Acknowledge customer texts",
};

export function nameOf(field: Field): string {
  return NAMES[field];
}

export function inWords(field: Field, settings: Change): string {
  switch (field) {
    case "enabled":
    case "mail_customers":
    case "acknowledge_texts":
    case "visitor_may_mark_urgent":
      return settings[field] ? "On" : "Off";
    case "other_scripts":
      return settings.other_scripts === "named" ? "Off" : "On";
    case "types":
      return settings.types?.map((type) => KINDS[type].title).join(", ") || "None";
    case "customer_reply_after_s":
      return counted(settings.customer_reply_after_s ?? 0, "second");
    case "unassigned_after_s":
      return counted((settings.unassigned_after_s ?? 0) / 60, "minute");
    case "urgent_words":
      return Object.entries(settings.urgent_words ?? {})
        .map(([language, words]) => `${language}: ${words.join(", ")}`)
        .join("; ");
    case "quiet_hours":
      return settings.quiet_hours ? summary(settings.quiet_hours) : "None";
    case "opening_hours":
      return settings.opening_hours ? "Changed" : "Always open";
    case "daily_cap_segments":
      return counted(settings.daily_cap_segments ?? 0, "text");
    case "price_per_segment": {
      const { price_per_segment: amount, currency = "USD" } = settings;
      return amount ? price({ amount, currency }) : "Costs hidden";
    }
    case "customer_texts":
      return settings.customer_texts ? customerWords(settings.customer_texts) : "";
    case "business_name":
    case "time_zone":
    case "country":
    case "currency":
      return settings[field] ?? "";
  }
}

function customerWords(texts: CustomerTexts): string {
  const { enabled, daily_cap_segments: cap, countries, terms_url, privacy_url } = texts;
  return [
    enabled ? "On" : "Off",
    `${counted(cap, "text")} per day`,
    ...countries.map(countryName),
    terms_url,
    privacy_url,
  ]
    .filter(Boolean)
    .join(", ");
}
