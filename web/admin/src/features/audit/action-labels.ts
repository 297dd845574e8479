/** Formats each audit action as a phrase that follows the actor's name. */
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { describeFile } from "@deskbell/core/conversations/strings.ts";
import { describeAutoReplies } from "./describe-auto-replies.ts";
import { INTEGRATION_ACTIONS } from "./describe-integrations.ts";
import { describeQuickReplies } from "./describe-quick-replies.ts";
import { ROUTING_ACTIONS } from "./describe-routing.ts";
import { formatRole, recipientFormatters, userFormatters } from "./describe-settings.ts";
import { type ChangeFormatters, diffFields, parseChange } from "./diff.ts";
import { asArray, type Fields, formatValue, quote } from "./format-values.ts";
import type { AuditEntry, NameIndex } from "./resolve-names.ts";
import { phrase, type Sentence } from "./sentence.ts";

export interface ActionContext {
  entry: AuditEntry;
  detail: Fields;
  /** The detail of the previous entry with the same action and target, if it's loaded. */
  previous: Fields | undefined;
  names: NameIndex;
  /** The actor's display name. */
  actor: string;
}

export type ActionFormatter = (context: ActionContext) => readonly Sentence[];

const targetName = ({ entry, names }: ActionContext) => names.get(entry.target) ?? "someone";
const customer = ({ entry: { customer: name, target } }: ActionContext) =>
  typeof name === "string" ? customerName({ id: target.replace("conversation:", ""), name }) : "a customer";
const describeRemoved = ({ detail }: ActionContext) => {
  if (detail.note_id) {
    return "an internal note";
  }
  return detail.author === "agent" ? "a reply" : "a customer's message";
};
const chat = (context: ActionContext) =>
  typeof context.entry.customer === "string" ? phrase`the chat with ${customer(context)}` : phrase`a chat`;

function describeEdit(context: ActionContext, formatters: ChangeFormatters): readonly Sentence[] {
  const sentences = diffFields(formatters)({ ...parseChange(context.detail), owner: targetName(context) });
  return sentences.length > 0 ? sentences : [phrase`saved details for ${targetName(context)}`];
}

const TEAM_ACTIONS: Readonly<Record<string, ActionFormatter>> = {
  "user.create": ({ entry, detail }) => [
    entry.target === `user:${entry.actor_id}`
      ? phrase`joined the team as ${formatRole(detail.role)}`
      : phrase`added ${formatValue(detail.name)} to the team as ${formatRole(detail.role)}`,
  ],
  "user.invite": ({ detail }) => [
    phrase`invited ${formatValue(detail.name)} (${formatValue(detail.email)}) as ${formatRole(detail.role)}`,
  ],
  "invitation.withdraw": (context) => [phrase`revoked the invitation for ${targetName(context)}`],
  "user.update": (context) => describeEdit(context, userFormatters(targetName(context))),
  "user.password": ({ detail }) => [
    detail.by ? phrase`reset their password using a link` : phrase`set a new password`,
  ],
  "user.reset": (context) => [phrase`created a password reset link for ${targetName(context)}`],
  "user.forgot_password": () => [phrase`was sent a password reset link by email`],
  "user.totp": ({ detail }) => [phrase`turned ${formatValue(detail.on)} two-factor authentication`],
  "user.recovery_code": () => [phrase`used a recovery code`],
  "user.log_in": ({ detail }) => [
    detail.with ? phrase`logged in with a ${formatValue(detail.with)}` : phrase`logged in`,
  ],
  "user.log_in_refused": ({ detail }) => [
    phrase`failed to log in: incorrect ${formatValue(detail.wrong ?? "password")}`,
  ],
  "user.log_out": () => [phrase`logged out everywhere`],
  "user.log_out_browser": () => [phrase`logged out of one browser`],
  "device.add": ({ detail }) => [phrase`turned on push notifications for ${formatValue(detail.name)}`],
  "device.remove": ({ detail }) => [phrase`turned off push notifications for ${formatValue(detail.name)}`],
  "passkey.add": ({ detail }) => [phrase`added the passkey ${quote(detail.name)}`],
  "passkey.remove": ({ detail, names }) => {
    const name = names.get(`passkey:${detail.passkey}`);
    return [name ? phrase`removed the passkey ${quote(name)}` : phrase`removed a passkey`];
  },
};

const NOTIFICATION_ACTIONS: Readonly<Record<string, ActionFormatter>> = {
  "recipient.create": ({ detail }) => [
    phrase`added ${formatValue(detail.name)} (${formatValue(detail.phone)}) as a recipient`,
  ],
  "recipient.delete": ({ detail }) => [
    phrase`removed ${formatValue(detail.name)} (${formatValue(detail.phone)}) as a recipient`,
  ],
  "recipient.update": (context) => {
    const user = (id: unknown) => context.names.get(`user:${id}`) ?? "someone";
    return describeEdit(context, recipientFormatters(targetName(context), user));
  },
  "recipients.order": ({ detail, names }) => {
    const order = asArray(detail.ids).map((id) => names.get(`recipient:${id}`) ?? "someone");
    return [phrase`reordered recipients: ${order.join(", ")}`];
  },
  "notifications.test": ({ detail: { recipient_id }, names }) => [
    phrase`sent a test to ${recipient_id ? (names.get(`recipient:${recipient_id}`) ?? "someone") : "everyone"}`,
  ],
  "notifications.test_call": ({ detail: { recipient_id }, names }) => [
    phrase`placed a test call to ${names.get(`recipient:${recipient_id}`) ?? "someone"}`,
  ],
  "delivery.acknowledge": () => [phrase`marked a text with unknown status as resolved`],
  "number.block": ({ detail }) => [phrase`blocked the number ${formatValue(detail.phone)}`],
  "number.unblock": ({ detail }) => [phrase`unblocked the number ${formatValue(detail.phone)}`],
  "dead_letter.dismiss": () => [phrase`dismissed a failed event`],
  "dead_letter.replay": () => [phrase`retried a failed event`],
};

const CHAT_ACTIONS: Readonly<Record<string, ActionFormatter>> = {
  "conversation.claim": (context) => [phrase`claimed ${chat(context)}`],
  "conversation.assign": (context) => {
    const { to } = context.detail;
    if (!to) {
      return [phrase`unassigned ${chat(context)}`];
    }
    const name = context.names.get(formatValue(to)) ?? formatValue(to);
    return [
      name === context.actor
        ? phrase`claimed ${chat(context)}`
        : phrase`assigned ${chat(context)} to ${name}`,
    ];
  },
  "conversation.pass_on": (context) => [
    phrase`transferred ${chat(context)} to ${formatValue(context.detail.group)}`,
  ],
  "conversation.end_wait": (context) => [phrase`marked ${chat(context)} as not needing a reply`],
  "conversation.pass": (context) => [phrase`passed ${chat(context)} to the team`],
  "conversation.mark_urgent": (context) => [phrase`marked ${chat(context)} as urgent`],
  "conversation.not_urgent": (context) => [phrase`marked ${chat(context)} as not urgent`],
  "conversation.send_now": (context) => [phrase`texted ${customer(context)} at night`],
  "conversation.edit_contact": (context) => [phrase`updated contact details for ${customer(context)}`],
  "conversation.edit_job_details": (context) => [phrase`updated the job details of ${chat(context)}`],
  "conversation.set_outcome": (context) => [phrase`changed the outcome of ${chat(context)}`],
  "conversation.close": (context) => [phrase`closed ${chat(context)}`],
  "conversation.record_consent": (context) => [phrase`recorded that ${customer(context)} agreed to texts`],
  "conversation.stop_texting": (context) => [phrase`stopped texts to ${customer(context)}`],
  "conversation.block": (context) => [phrase`blocked ${chat(context)}`],
  "conversation.reopen": (context) => [phrase`reopened ${chat(context)}`],
  "conversation.mail": (context) => [phrase`emailed ${chat(context)} to ${formatValue(context.detail.to)}`],
  "conversation.delete": () => [phrase`deleted a chat`],
  "conversation.remove_file": (context) => [
    phrase`removed ${describeFile(context.detail)} from ${chat(context)}`,
  ],
  "conversation.remove_message": (context) => [
    phrase`removed ${describeRemoved(context)} from ${chat(context)}`,
  ],
  "conversation.revoke_links": (context) => [phrase`revoked links to ${chat(context)}`],
  "customer.delete": ({ detail: { conversations } }) => [
    phrase`deleted a customer and ${conversations === 1 ? "their chat" : `${formatValue(conversations)} chats`}`,
  ],
  "link.open": (context) => [phrase`opened ${chat(context)}`],
  "link.renew": (context) => [phrase`requested a new link to ${chat(context)}`],
};

export const ACTIONS: Readonly<Record<string, ActionFormatter>> = {
  ...TEAM_ACTIONS,
  ...NOTIFICATION_ACTIONS,
  ...CHAT_ACTIONS,
  ...ROUTING_ACTIONS,
  ...INTEGRATION_ACTIONS,
  "auto_answers.update": describeAutoReplies,
  "quick_replies.update": describeQuickReplies,
};
