/** Setting names and formatted values for the conflict dialog. */

import { NOTICE_KINDS } from "../notice-kinds.ts";
import { countryName, formatPrice, pluralize } from "../strings.ts";
import type { CustomerTexts, SettingsValues } from "../types.ts";
import { formatQuietHours } from "./quiet-schedule.ts";

export const FIELD_LABELS: Record<keyof SettingsValues, string> = {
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
  hours_confirmed: "Hours step of setup",
  daily_cap_segments: "Daily limit",
  price_per_segment: "Price per text",
  currency: "Currency",
  customer_texts: "Offline replies",
  require_text_consent: "Ask for consent with a checkbox",
  mail_customers: "Email unread replies",
  acknowledge_texts: "Acknowledge customer texts",
};

export function formatFieldValue(field: keyof SettingsValues, settings: SettingsValues): string | undefined {
  switch (field) {
    case "other_scripts":
      return settings.other_scripts === "named" ? "Off" : "On";
    case "types":
      return settings.types?.map((type) => NOTICE_KINDS[type].title).join(", ") || "None";
    case "customer_reply_after_s":
      return pluralize(settings.customer_reply_after_s ?? 0, "second");
    case "unassigned_after_s":
      return pluralize((settings.unassigned_after_s ?? 0) / 60, "minute");
    case "urgent_words":
      return Object.entries(settings.urgent_words ?? {})
        .map(([language, keywords]) => `${language}: ${keywords.join(", ")}`)
        .join("; ");
    case "quiet_hours":
      return settings.quiet_hours ? formatQuietHours(settings.quiet_hours) : "None";
    case "opening_hours":
      return settings.opening_hours ? "Changed" : "Always open";
    case "daily_cap_segments":
      return pluralize(settings.daily_cap_segments ?? 0, "text");
    case "price_per_segment": {
      const { price_per_segment: amount, currency = "USD" } = settings;
      return amount ? formatPrice({ amount, currency }) : "Costs hidden";
    }
    case "customer_texts":
      return settings.customer_texts ? formatCustomerTexts(settings.customer_texts) : "";
    default:
      return undefined;
  }
}

function formatCustomerTexts(texts: CustomerTexts): string {
  const { enabled, daily_cap_segments: cap, countries, terms_url, privacy_url } = texts;
  return [
    enabled ? "On" : "Off",
    `${pluralize(cap, "text")} per day`,
    ...countries.map(countryName),
    terms_url,
    privacy_url,
  ]
    .filter(Boolean)
    .join(", ");
}
