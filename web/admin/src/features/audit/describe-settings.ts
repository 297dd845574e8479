/** Audit log formatters for settings, using the same labels as the settings pages. */
import { NOTICE_KINDS } from "../notifications/notice-kinds.ts";
import { ROLES } from "../team/strings.ts";
import { PRESETS } from "../widget-settings/colors.ts";
import { diffHours, diffTimeZone } from "./describe-hours.ts";
import {
  type ChangeFormatter,
  type ChangeFormatters,
  compareLists,
  diffFields,
  diffList,
  diffToggle,
  diffValue,
  uniqueKeys,
} from "./diff.ts";
import {
  asArray,
  asRecord,
  enumFormatter,
  formatCountry,
  formatDuration,
  formatLanguage,
  formatList,
  formatValue,
  humanize,
  lookUp,
  quote,
  type ValueFormatter,
} from "./format-values.ts";
import { phrase } from "./sentence.ts";

const formatKind: ValueFormatter = (name) =>
  `“${lookUp<{ title: string }>(NOTICE_KINDS, name)?.title ?? humanize(formatValue(name))}”`;

const diffKinds: ChangeFormatter = (change) => {
  const { added, removed } = compareLists(change);
  return [
    ...added.map((name) => phrase`turned on texts for ${formatKind(name)}`),
    ...removed.map((name) => phrase`turned off texts for ${formatKind(name)}`),
  ];
};

const diffDelay =
  (name: keyof typeof NOTICE_KINDS): ChangeFormatter =>
  ({ from, to }) => [
    phrase`changed the delay for ${formatKind(name)} from ${formatDuration(from)} to ${formatDuration(to)}`,
  ];

const diffBusinessName: ChangeFormatter = ({ from, to }) => [
  phrase`renamed the business from ${quote(from)} to ${quote(to)}`,
];

/** The built-in keywords aren't logged, so `defaults` supplies them. */
const diffUrgentKeywords =
  (defaults: unknown): ChangeFormatter =>
  ({ from, to }) => {
    if (!(from ?? defaults) || !(to ?? defaults)) {
      return [phrase`changed “Urgent keywords”`];
    }
    const before = asRecord(from ?? defaults);
    const after = asRecord(to ?? defaults);
    return uniqueKeys(before, after).flatMap((tag) =>
      diffList(`Urgent keywords in ${formatLanguage(tag)}`, quote)({ from: before[tag], to: after[tag] }),
    );
  };

export const BUSINESS_FORMATTERS: ChangeFormatters = {
  business_name: diffBusinessName,
  time_zone: diffTimeZone,
  country: diffValue("Country", formatCountry),
  opening_hours: diffHours({ label: "Business hours", empty: "closed", absent: "always open" }),
  hours_confirmed: ({ to }) => [
    to ? phrase`completed the Hours step of setup` : phrase`reset the Hours step of setup`,
  ],
};

export const notificationFormatters = (defaultKeywords: unknown): ChangeFormatters => ({
  enabled: ({ to }) => [to ? phrase`turned on notifications` : phrase`turned off all notifications`],
  types: diffKinds,
  customer_reply_after_s: diffDelay("customer_reply"),
  unassigned_after_s: diffDelay("unassigned_chat"),
  urgent_words: diffUrgentKeywords(defaultKeywords),
  other_scripts: diffToggle("Include non-Latin text", "as_written"),
  visitor_may_mark_urgent: diffToggle("Let customers mark messages as urgent"),
  quiet_hours: diffHours({ label: "Quiet hours", empty: "none", absent: "off" }),
  daily_cap_segments: diffValue("Team texts per day"),
  price_per_segment: diffValue("Price per text", (price) => formatValue(Number(price))),
  currency: diffValue("Currency"),
  require_text_consent: diffToggle("Ask for consent with a checkbox"),
  mail_customers: diffToggle("Email unread replies"),
  acknowledge_texts: diffToggle("Acknowledge customer texts"),
  customer_texts: diffFields({
    enabled: diffToggle("Text unread replies"),
    countries: diffList("Other countries", formatCountry),
    daily_cap_segments: diffValue("Customer texts per day"),
    terms_url: diffValue("Terms of service URL"),
    privacy_url: diffValue("Privacy policy URL"),
  }),
});

const formatColor: ValueFormatter = (code) =>
  PRESETS.find((preset) => preset.colour === code)?.name ?? formatValue(code);

export const WIDGET_FORMATTERS: ChangeFormatters = {
  business_name: diffBusinessName,
  allowed_origins: diffList("Allowed websites"),
  emergency_phone: diffValue("Emergency phone number"),
  widget: diffFields({
    colour: diffValue("Color", formatColor),
    position: diffValue("Position", enumFormatter({ left: "Left", right: "Right", end: "Automatic" })),
    greeting: diffValue("Greeting", quote),
    locale: diffValue("Language", formatLanguage, "the page's language"),
    contact_first: diffToggle("Ask for name and number first"),
    files_allowed: diffToggle("Let customers send photos, files, and voice messages"),
    label: diffValue("Button label", quote),
    hidden_on: diffList("Hidden pages"),
  }),
};

export const formatRole = enumFormatter({
  admin: ROLES.admin.name,
  agent: ROLES.agent.name,
  owner: "Owner",
  manager: "Manager",
});

const diffName: ChangeFormatter = ({ from, to }) => [
  phrase`renamed ${formatValue(from)} to ${formatValue(to)}`,
];

export const userFormatters = (name: string): ChangeFormatters => ({
  name: diffName,
  email: diffValue("Email"),
  role: diffValue("Role", formatRole),
  active: ({ to }) => [to ? phrase`re-enabled ${name}` : phrase`disabled ${name}`],
});

export const recipientFormatters = (name: string, formatUser: ValueFormatter): ChangeFormatters => ({
  name: diffName,
  text_after_s: diffValue("Backup text", formatDuration),
  user_id: diffValue("Linked account", formatUser, "none"),
  phone: diffValue("Mobile number"),
  email: diffValue("Email"),
  email_when: diffValue(
    "Send email",
    enumFormatter({
      at_once: "“Immediately”",
      if_text_fails: "“Only if the text isn't delivered”",
      never: "“Never”",
    }),
  ),
  role: diffValue("Role", formatRole),
  types: diffValue(
    "Notification types",
    (all) => formatList(asArray(all).map(formatKind)) || "none",
    "all types",
  ),
  quiet_hours: diffHours({ label: "Quiet hours", empty: "none", absent: "the business default" }),
  position: () => [phrase`moved ${name} in the recipient list`],
  verified: ({ to }) => [to ? phrase`confirmed the number for ${name}` : phrase`stopped texts to ${name}`],
  disabled_reason: ({ to }) => [to ? phrase`stopped texts to ${name}` : phrase`resumed texts to ${name}`],
});
