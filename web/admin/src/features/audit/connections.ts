/** Audit log formatters for the Integrations page. */
import type { Action } from "./actions.ts";
import { changeIn, onOff, parts, value } from "./differences.ts";
import { say } from "./sentence.ts";
import { role } from "./settings.ts";
import { date, type Fields, itemsOf, listed, oneOf, plain, quoted } from "./values.ts";

const event = oneOf({
  "chat.started": "new chats",
  "chat.waiting": "unanswered chats",
  "chat.closed": "closed chats",
  "chat.rated": "ratings",
});
const events = (detail: Fields) => listed(itemsOf(detail.events).map(event));
const hook = (detail: Fields) => say`the webhook to ${plain(detail.host)}`;

const file = oneOf({
  "chats.csv": "chats as CSV",
  "chats.json": "chats as JSON",
  "messages.csv": "messages as CSV",
  "everything.jsonl": "all data",
});

const afterChat = parts({
  ask_rating: onOff("Ask customers to rate chats"),
  review_url: value("Review link"),
  customer_transcripts: onOff("Let customers request a transcript"),
  copies_to: value("Email closed chats to"),
});

export const CONNECTIONS: Readonly<Record<string, Action>> = {
  "after_chat.update": ({ detail }) => {
    const told = afterChat(changeIn(detail));
    return told.length > 0 ? told : [say`saved “Ratings and transcripts” with no changes`];
  },
  "export.download": ({ detail: { file: name, from, to } }) => [
    from && to ? say`exported ${file(name)}, from ${date(from)} to ${date(to)}` : say`exported ${file(name)}`,
  ],
  "export.import": ({ detail: { chats } }) => [
    say`imported a file with ${chats === 1 ? "1 new chat" : `${plain(chats)} new chats`}`,
  ],
  "hook.add": ({ detail }) => [say`added ${hook(detail)} for ${events(detail)}`],
  // The server logs the new state, not a diff.
  "hook.update": ({ detail }) => [
    say`updated ${hook(detail)} (status: ${plain(detail.on)}; events: ${events(detail)})`,
  ],
  "hook.renew_secret": ({ detail }) => [say`rotated the secret for ${hook(detail)}`],
  "hook.remove": ({ detail }) => [say`removed ${hook(detail)}`],
  "outgoing.again": () => [say`resent a webhook event or transcript`],
  "token.add": ({ detail }) => [
    say`created the API token ${quoted(detail.name)} with the ${role(detail.role)} role`,
  ],
  "token.remove": ({ detail }) => [say`revoked the API token ${quoted(detail.name)}`],
  "identity.renew": () => [say`created a new identity verification secret`],
  "identity.remove": () => [say`removed the identity verification secret`],
};
