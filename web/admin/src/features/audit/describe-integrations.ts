/** Audit log formatters for the Integrations page. */
import type { ActionFormatter } from "./action-labels.ts";
import { formatRole } from "./describe-settings.ts";
import { diffFields, diffToggle, diffValue, parseChange } from "./diff.ts";
import {
  asArray,
  enumFormatter,
  type Fields,
  formatDate,
  formatList,
  formatValue,
  quote,
} from "./format-values.ts";
import { phrase } from "./sentence.ts";

const formatEvent = enumFormatter({
  "chat.started": "new chats",
  "chat.waiting": "unanswered chats",
  "chat.closed": "closed chats",
  "chat.rated": "ratings",
  "chat.updated": "outcomes and job details",
});
const formatEvents = (detail: Fields) => formatList(asArray(detail.events).map(formatEvent));
const describeWebhook = (detail: Fields) => phrase`the webhook to ${formatValue(detail.host)}`;

const formatExport = enumFormatter({
  "chats.csv": "chats as CSV",
  "chats.json": "chats as JSON",
  "messages.csv": "messages as CSV",
  "everything.jsonl": "all data",
});

const diffPostChat = diffFields({
  ask_rating: diffToggle("Ask customers to rate chats"),
  review_url: diffValue("Review link"),
  customer_transcripts: diffToggle("Let customers request a transcript"),
  copies_to: diffValue("Email closed chats to"),
});

export const INTEGRATION_ACTIONS: Readonly<Record<string, ActionFormatter>> = {
  "after_chat.update": ({ detail }) => {
    const sentences = diffPostChat(parseChange(detail));
    return sentences.length > 0 ? sentences : [phrase`saved “Ratings and transcripts” with no changes`];
  },
  "export.download": ({ detail: { file: name, from, to } }) => [
    from && to
      ? phrase`exported ${formatExport(name)}, from ${formatDate(from)} to ${formatDate(to)}`
      : phrase`exported ${formatExport(name)}`,
  ],
  "export.import": ({ detail: { chats } }) => [
    phrase`imported a file with ${chats === 1 ? "1 new chat" : `${formatValue(chats)} new chats`}`,
  ],
  "hook.add": ({ detail }) => [phrase`added ${describeWebhook(detail)} for ${formatEvents(detail)}`],
  // The server logs the new state, not a diff.
  "hook.update": ({ detail }) => [
    phrase`updated ${describeWebhook(detail)} (status: ${formatValue(detail.on)}; events: ${formatEvents(detail)})`,
  ],
  "hook.renew_secret": ({ detail }) => [phrase`rotated the secret for ${describeWebhook(detail)}`],
  "hook.remove": ({ detail }) => [phrase`removed ${describeWebhook(detail)}`],
  "outgoing.again": () => [phrase`resent a webhook event or transcript`],
  "token.add": ({ detail }) => [
    phrase`created the ${detail.read_only ? "read-only API" : "API"} token ${quote(detail.name)} with the ${formatRole(detail.role)} role`,
  ],
  "token.remove": ({ detail }) => [phrase`revoked the API token ${quote(detail.name)}`],
  "contact_forms.create_url": () => [phrase`created a new contact form URL`],
  "contact_forms.set_role": ({ detail }) => [
    phrase`set the contact form field ${quote(detail.field)} to ${formatValue(detail.role ?? "automatic")}`,
  ],
  "contact_forms.turn_off": () => [phrase`turned off contact forms`],
  "twilio.connect": () => [phrase`connected a Twilio number`],
  "twilio.disconnect": () => [phrase`disconnected Twilio`],
  "twilio.release": () => [phrase`released a former Twilio number`],
  "twilio.webhooks": () => [phrase`set Twilio's webhooks`],
  "email.connect": () => [phrase`connected an email account`],
  "email.disconnect": () => [phrase`disconnected email`],
  "heartbeat.set": () => [phrase`set the heartbeat URL`],
  "heartbeat.remove": () => [phrase`removed the heartbeat URL`],
  "identity.renew": () => [phrase`created a new identity verification secret`],
  "identity.remove": () => [phrase`removed the identity verification secret`],
};
