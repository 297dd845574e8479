/** What is done on the page Connections. */
import type { Action } from "./actions.ts";
import { changeIn, onOff, parts, value } from "./differences.ts";
import { say } from "./sentence.ts";
import { role } from "./settings.ts";
import { date, type Fields, itemsOf, listed, oneOf, plain, quoted } from "./values.ts";

const event = oneOf({
  "chat.started": "new chats",
  "chat.waiting": "chats that nobody answered",
  "chat.closed": "closed chats",
  "chat.rated": "ratings",
});
const events = (detail: Fields) => listed(itemsOf(detail.events).map(event));
const hook = (detail: Fields) => say`the webhook to ${plain(detail.host)}`;

const file = oneOf({
  "chats.csv": "the chats as CSV",
  "chats.json": "the chats as JSON",
  "messages.csv": "the messages as CSV",
  "everything.jsonl": "everything",
});

const afterChat = parts({
  ask_rating: onOff("Did we help you?"),
  review_url: value("Link for reviews"),
  customer_transcripts: onOff("Customers may have their chat mailed"),
  copies_to: value("Mail every closed chat to"),
});

export const CONNECTIONS: Readonly<Record<string, Action>> = {
  "after_chat.update": ({ detail }) => {
    const told = afterChat(changeIn(detail));
    return told.length > 0 ? told : [say`saved “After a chat” as it was`];
  },
  "export.download": ({ detail: { file: name, from, to } }) => [
    from && to
      ? say`downloaded ${file(name)}, from ${date(from)} to ${date(to)}`
      : say`downloaded ${file(name)}`,
  ],
  "export.import": ({ detail: { chats } }) => [
    say`imported a file with ${chats === 1 ? "1 new chat" : `${plain(chats)} new chats`}`,
  ],
  "hook.add": ({ detail }) => [say`added ${hook(detail)}, for ${events(detail)}`],
  // The server writes down how it is afterwards, not what changed.
  "hook.update": ({ detail }) => [
    say`changed ${hook(detail)}: it is ${plain(detail.on)}, for ${events(detail)}`,
  ],
  "hook.renew_secret": ({ detail }) => [say`made a new secret for ${hook(detail)}`],
  "hook.remove": ({ detail }) => [say`removed ${hook(detail)}`],
  "outgoing.again": () => [say`sent a webhook’s call or a mailed chat again`],
  "token.add": ({ detail }) => [say`made the token ${quoted(detail.name)}, as ${role(detail.role)}`],
  "token.remove": ({ detail }) => [say`removed the token ${quoted(detail.name)}`],
  "identity.renew": () => [say`made a new secret for customers who are logged in`],
  "identity.remove": () => [say`removed the secret for customers who are logged in`],
};
