/** Formats each audit action as a phrase that follows the actor's name. */
import { fileIn } from "../inbox/words.ts";
import { autoAnswers } from "./auto-answers.ts";
import { CONNECTIONS } from "./connections.ts";
import { changeIn, parts, type Tellers } from "./differences.ts";
import type { Line, Names } from "./names.ts";
import { quickReplies } from "./quick-replies.ts";
import { ROUTING } from "./routing.ts";
import { type Sentence, say } from "./sentence.ts";
import { ofRecipient, ofUser, role } from "./settings.ts";
import { type Fields, itemsOf, plain, quoted } from "./values.ts";

export interface Facts {
  line: Line;
  detail: Fields;
  /** The detail of the previous entry with the same action and target, if it's loaded. */
  earlier: Fields | undefined;
  names: Names;
  /** The actor's display name. */
  who: string;
}

export type Action = (facts: Facts) => readonly Sentence[];

const target = ({ line, names }: Facts) => names.get(line.target) ?? "someone";
const customer = ({ line }: Facts) => (line.customer === "" ? "Customer" : (line.customer ?? "a customer"));
const chat = (facts: Facts) =>
  typeof facts.line.customer === "string" ? say`the chat with ${customer(facts)}` : say`a chat`;

function edited(facts: Facts, tellers: Tellers): readonly Sentence[] {
  const told = parts(tellers)({ ...changeIn(facts.detail), of: target(facts) });
  return told.length > 0 ? told : [say`saved details for ${target(facts)}`];
}

const PEOPLE: Readonly<Record<string, Action>> = {
  "user.create": ({ line, detail }) => [
    line.target === `user:${line.actor_id}`
      ? say`joined the team as ${role(detail.role)}`
      : say`added ${plain(detail.name)} to the team as ${role(detail.role)}`,
  ],
  "user.invite": ({ detail }) => [
    say`invited ${plain(detail.name)} (${plain(detail.email)}) as ${role(detail.role)}`,
  ],
  "invitation.withdraw": (facts) => [say`revoked the invitation for ${target(facts)}`],
  "user.update": (facts) => edited(facts, ofUser(target(facts))),
  "user.password": ({ detail }) => [
    detail.by ? say`reset their password using a link` : say`set a new password`,
  ],
  "user.reset": (facts) => [say`created a password reset link for ${target(facts)}`],
  "user.totp": ({ detail }) => [say`turned ${plain(detail.on)} two-factor authentication`],
  "user.recovery_code": () => [say`used a recovery code`],
  "user.log_in": ({ detail }) => [detail.with ? say`logged in with a ${plain(detail.with)}` : say`logged in`],
  "user.log_in_refused": ({ detail }) => [
    say`failed to log in: incorrect ${plain(detail.wrong ?? "password")}`,
  ],
  "user.log_out": () => [say`logged out everywhere`],
  "user.log_out_browser": () => [say`logged out of one browser`],
  "device.add": ({ detail }) => [say`turned on push notifications for ${plain(detail.name)}`],
  "device.remove": ({ detail }) => [say`turned off push notifications for ${plain(detail.name)}`],
  "passkey.add": ({ detail }) => [say`added the passkey ${quoted(detail.name)}`],
  "passkey.remove": ({ detail, names }) => {
    const name = names.get(`passkey:${detail.passkey}`);
    return [name ? say`removed the passkey ${quoted(name)}` : say`removed a passkey`];
  },
};

const TEXTS: Readonly<Record<string, Action>> = {
  "recipient.create": ({ detail }) => [
    say`added ${plain(detail.name)} (${plain(detail.phone)}) as a recipient`,
  ],
  "recipient.delete": ({ detail }) => [
    say`removed ${plain(detail.name)} (${plain(detail.phone)}) as a recipient`,
  ],
  "recipient.update": (facts) => {
    const user = (id: unknown) => facts.names.get(`user:${id}`) ?? "someone";
    return edited(facts, ofRecipient(target(facts), user));
  },
  "recipients.order": ({ detail, names }) => {
    const order = itemsOf(detail.ids).map((id) => names.get(`recipient:${id}`) ?? "someone");
    return [say`reordered recipients: ${order.join(", ")}`];
  },
  "notifications.test": ({ detail: { recipient_id }, names }) => [
    say`sent a test to ${recipient_id ? (names.get(`recipient:${recipient_id}`) ?? "someone") : "everyone"}`,
  ],
  "notifications.test_call": ({ detail: { recipient_id }, names }) => [
    say`placed a test call to ${names.get(`recipient:${recipient_id}`) ?? "someone"}`,
  ],
  "delivery.acknowledge": () => [say`marked a text with unknown status as resolved`],
  "number.block": ({ detail }) => [say`blocked the number ${plain(detail.phone)}`],
  "number.unblock": ({ detail }) => [say`unblocked the number ${plain(detail.phone)}`],
  "dead_letter.dismiss": () => [say`dismissed a failed event`],
  "dead_letter.replay": () => [say`retried a failed event`],
};

const CHATS: Readonly<Record<string, Action>> = {
  "conversation.claim": (facts) => [say`claimed ${chat(facts)}`],
  "conversation.assign": (facts) => {
    const { to } = facts.detail;
    if (!to) return [say`unassigned ${chat(facts)}`];
    const name = facts.names.get(plain(to)) ?? plain(to);
    return [name === facts.who ? say`claimed ${chat(facts)}` : say`assigned ${chat(facts)} to ${name}`];
  },
  "conversation.pass_on": (facts) => [say`transferred ${chat(facts)} to ${plain(facts.detail.group)}`],
  "conversation.end_wait": (facts) => [say`marked ${chat(facts)} as not needing a reply`],
  "conversation.send_now": (facts) => [say`texted ${customer(facts)} at night`],
  "conversation.edit_contact": (facts) => [say`updated contact details for ${customer(facts)}`],
  "conversation.close": (facts) => [say`closed ${chat(facts)}`],
  "conversation.block": (facts) => [say`blocked ${chat(facts)}`],
  "conversation.reopen": (facts) => [say`reopened ${chat(facts)}`],
  "conversation.mail": (facts) => [say`emailed ${chat(facts)} to ${plain(facts.detail.to)}`],
  "conversation.delete": () => [say`deleted a chat`],
  "conversation.remove_file": (facts) => [say`removed ${fileIn(facts.detail)} from ${chat(facts)}`],
  "conversation.revoke_links": (facts) => [say`revoked links to ${chat(facts)}`],
  "customer.delete": ({ detail: { conversations } }) => [
    say`deleted a customer and ${conversations === 1 ? "their chat" : `${plain(conversations)} chats`}`,
  ],
  "link.open": (facts) => [say`opened ${chat(facts)}`],
  "link.renew": (facts) => [say`requested a new link to ${chat(facts)}`],
};

export const ACTIONS: Readonly<Record<string, Action>> = {
  ...PEOPLE,
  ...TEXTS,
  ...CHATS,
  ...ROUTING,
  ...CONNECTIONS,
  "auto_answers.update": autoAnswers,
  "quick_replies.update": quickReplies,
};
