/** Each setting under the label that it has on its page. */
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
    ...come.map((name) => say`switched on texts for ${kind(name)}`),
    ...gone.map((name) => say`switched off texts for ${kind(name)}`),
  ];
};

const wait =
  (name: keyof typeof KINDS): Teller =>
  ({ from, to }) => [say`changed the wait for ${kind(name)} from ${duration(from)} to ${duration(to)}`];

const businessName: Teller = ({ from, to }) => [
  say`renamed the business from ${quoted(from)} to ${quoted(to)}`,
];

/** Deskbell's own words are not written down: `usual` stands in for them. */
const urgentWords =
  (usual: unknown): Teller =>
  ({ from, to }) => {
    if (!(from ?? usual) || !(to ?? usual)) return [say`changed “Urgent words”`];
    const [was, is] = [fieldsOf(from ?? usual), fieldsOf(to ?? usual)];
    return namesIn(was, is).flatMap((tag) =>
      list(`Urgent in ${language(tag)}`, quoted)({ from: was[tag], to: is[tag] }),
    );
  };

export const OF_HOURS: Tellers = {
  business_name: businessName,
  time_zone: timeZone,
  country: value("Country", country),
  opening_hours: hours({ label: "When you are open", empty: "closed", absent: "always open" }),
};

export const ofTexts = (usualWords: unknown): Tellers => ({
  enabled: ({ to }) => [to ? say`switched texts on` : say`switched all texts off`],
  types: kinds,
  customer_reply_after_s: wait("customer_reply"),
  unassigned_after_s: wait("unassigned_chat"),
  urgent_words: urgentWords(usualWords),
  other_scripts: onOff("Other alphabets as they are written", "as_written"),
  visitor_may_mark_urgent: onOff("Customers may mark a message as urgent"),
  quiet_hours: hours({ label: "Quiet hours", empty: "none", absent: "off" }),
  daily_cap_segments: value("Texts a day"),
  price_per_segment: value("Price of a text", (price) => plain(Number(price))),
  currency: value("Currency"),
  mail_customers: onOff("Mail answers where no text can go"),
  acknowledge_texts: onOff("Confirm texts from customers"),
  customer_texts: parts({
    enabled: onOff("Text answers that were not read"),
    countries: list("Other countries", country),
    daily_cap_segments: value("Daily limit for customers"),
    terms_url: value("Web address of your terms"),
    privacy_url: value("Web address of your privacy policy"),
  }),
});

const colour: Reader = (code) => PRESETS.find((one) => one.colour === code)?.name ?? plain(code);

export const OF_WINDOW: Tellers = {
  business_name: businessName,
  allowed_origins: list("Websites that may use it"),
  emergency_phone: value("Phone number for emergencies"),
  widget: parts({
    colour: value("Colour", colour),
    position: value("Corner", oneOf({ left: "Left", right: "Right", end: "Automatic" })),
    greeting: value("Greeting", quoted),
    locale: value("Language", language, "that of the page"),
    contact_first: onOff("Ask for name and number first"),
    files_allowed: onOff("Customers may send photos, files and voice messages"),
    label: value("A few words beside the button", quoted),
    hidden_on: list("Not on these pages"),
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
  active: ({ to }) => [to ? say`enabled ${name} again` : say`disabled ${name}`],
});

export const ofRecipient = (name: string, user: Reader): Tellers => ({
  name: renamed,
  text_after_s: value("Text me if I have not looked", duration),
  user_id: value("Their account in the panel", user, "none"),
  phone: value("Mobile number"),
  email: value("Email"),
  email_when: value(
    "Send a mail",
    oneOf({ at_once: "“At once”", if_text_fails: "“Only if the text does not arrive”", never: "“Never”" }),
  ),
  role: value("Role", role),
  types: value("Texts", (all) => listed(itemsOf(all).map(kind)) || "none", "every kind"),
  quiet_hours: hours({ label: "Quiet hours", empty: "none", absent: "the company’s" }),
  position: () => [say`moved ${name} in the list of who gets a text`],
  verified: ({ to }) => [to ? say`confirmed the number of ${name}` : say`stopped texts to ${name}`],
  disabled_reason: ({ to }) => [to ? say`stopped texts to ${name}` : say`switched texts to ${name} on again`],
});
