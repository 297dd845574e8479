/** Audit log formatters for settings, using the same labels as the settings pages. */
import { KINDS } from "../notifications/kinds.ts";
import { ROLES } from "../team/words.ts";
import { PRESETS } from "../website/colours.ts";
import { comeAndGone, list, namesIn, onOff, parts, type Teller, type Tellers, value } from "./differences.ts";
import { hours, timeZone } from "./hours.ts";
import { say } from "./sentence.ts";
import {
  country,
  duration,
  fieldsOf,
  itemsOf,
  language,
  listed,
  lookUp,
  oneOf,
  plain,
  quoted,
  type Reader,
  spaced,
} from "./values.ts";

const kind: Reader = (name) => `“${lookUp<{ title: string }>(KINDS, name)?.title ?? spaced(plain(name))}”`;

const kinds: Teller = (change) => {
  const { come, gone } = comeAndGone(change);
  return [
    ...come.map((name) => say`turned on texts for ${kind(name)}`),
    ...gone.map((name) => say`turned off texts for ${kind(name)}`),
  ];
};

const wait =
  (name: keyof typeof KINDS): Teller =>
  ({ from, to }) => [say`changed the delay for ${kind(name)} from ${duration(from)} to ${duration(to)}`];

const businessName: Teller = ({ from, to }) => [
  say`renamed the business from ${quoted(from)} to ${quoted(to)}`,
];

/** The built-in keywords aren't logged, so `defaults` supplies them. */
const urgentWords =
  (usual: unknown): Teller =>
  ({ from, to }) => {
    if (!(from ?? usual) || !(to ?? usual)) return [say`changed “Urgent keywords”`];
    const [was, is] = [fieldsOf(from ?? usual), fieldsOf(to ?? usual)];
    return namesIn(was, is).flatMap((tag) =>
      list(`Urgent keywords in ${language(tag)}`, quoted)({ from: was[tag], to: is[tag] }),
    );
  };

export const OF_HOURS: Tellers = {
  business_name: businessName,
  time_zone: timeZone,
  country: value("Country", country),
  opening_hours: hours({ label: "Business hours", empty: "closed", absent: "always open" }),
};

export const ofTexts = (usualWords: unknown): Tellers => ({
  enabled: ({ to }) => [to ? say`turned on notifications` : say`turned off all notifications`],
  types: kinds,
  customer_reply_after_s: wait("customer_reply"),
  unassigned_after_s: wait("unassigned_chat"),
  urgent_words: urgentWords(usualWords),
  other_scripts: onOff("Include non-Latin text", "as_written"),
  visitor_may_mark_urgent: onOff("Let customers mark messages as urgent"),
  quiet_hours: hours({ label: "Quiet hours", empty: "none", absent: "off" }),
  daily_cap_segments: value("Team texts per day"),
  price_per_segment: value("Price per text", (price) => plain(Number(price))),
  currency: value("Currency"),
  mail_customers: onOff("Email unread replies"),
  acknowledge_texts: onOff("Acknowledge customer texts"),
  customer_texts: parts({
    enabled: onOff("Text unread replies"),
    countries: list("Other countries", country),
    daily_cap_segments: value("Customer texts per day"),
    terms_url: value("Terms of service URL"),
    privacy_url: value("Privacy policy URL"),
  }),
});

const colour: Reader = (code) => PRESETS.find((one) => one.colour === code)?.name ?? plain(code);

export const OF_WINDOW: Tellers = {
  business_name: businessName,
  allowed_origins: list("Allowed websites"),
  emergency_phone: value("Emergency phone number"),
  widget: parts({
    colour: value("Color", colour),
    position: value("Position", oneOf({ left: "Left", right: "Right", end: "Automatic" })),
    greeting: value("Greeting", quoted),
    locale: value("Language", language, "the page's language"),
    contact_first: onOff("Ask for name and number first"),
    files_allowed: onOff("Let customers send photos, files, and voice messages"),
    label: value("Button label", quoted),
    hidden_on: list("Hidden pages"),
  }),
};

export const role = oneOf({
  admin: ROLES.admin.name,
  agent: ROLES.agent.name,
  owner: "Owner",
  manager: "Manager",
});

const renamed: Teller = ({ from, to }) => [say`renamed ${plain(from)} to ${plain(to)}`];

export const ofUser = (name: string): Tellers => ({
  name: renamed,
  email: value("Email"),
  role: value("Role", role),
  active: ({ to }) => [to ? say`re-enabled ${name}` : say`disabled ${name}`],
});

export const ofRecipient = (name: string, user: Reader): Tellers => ({
  name: renamed,
  text_after_s: value("Backup text", duration),
  user_id: value("Linked account", user, "none"),
  phone: value("Mobile number"),
  email: value("Email"),
  email_when: value(
    "Send email",
    oneOf({
      at_once: "“Immediately”",
      if_text_fails: "“Only if the text isn't delivered”",
      never: "“Never”",
    }),
  ),
  role: value("Role", role),
  types: value("Notification types", (all) => listed(itemsOf(all).map(kind)) || "none", "all types"),
  quiet_hours: hours({ label: "Quiet hours", empty: "none", absent: "the business default" }),
  position: () => [say`moved ${name} in the recipient list`],
  verified: ({ to }) => [to ? say`confirmed the number for ${name}` : say`stopped texts to ${name}`],
  disabled_reason: ({ to }) => [to ? say`stopped texts to ${name}` : say`resumed texts to ${name}`],
});
