/** What the audit log's actions mean, and what they changed. */
import type { Schemas } from "@deskbell/api-client/admin";

export type Line = Schemas["AuditLine"];

/** What somebody may want to look at alone. */
export const AREAS = {
  people: "People and logging in",
  settings: "Settings",
  recipients: "Recipients",
  chats: "Chats",
  notices: "Notices",
} as const;
export type Area = keyof typeof AREAS;

interface Words {
  area: Area;
  /** Goes on after the actor's name. */
  did: string;
}

const ACTIONS: Readonly<Record<string, Words>> = {
  "user.create": { area: "people", did: "added a user" },
  "user.invite": { area: "people", did: "invited somebody" },
  "user.update": { area: "people", did: "changed a user" },
  "user.password": { area: "people", did: "set a new password" },
  "user.reset": { area: "people", did: "made a link for a new password" },
  "user.totp": { area: "people", did: "turned the code at log in on or off" },
  "user.log_in": { area: "people", did: "logged in" },
  "user.log_in_refused": { area: "people", did: "was refused at log in" },
  "user.log_out": { area: "people", did: "logged out everywhere" },
  "user.log_out_browser": { area: "people", did: "logged out one browser" },
  "invitation.withdraw": { area: "people", did: "withdrew an invitation" },
  "passkey.add": { area: "people", did: "added a passkey" },
  "passkey.remove": { area: "people", did: "removed a passkey" },
  "settings.update": { area: "settings", did: "changed the settings" },
  "site.update": { area: "settings", did: "changed how the chat looks or where it may be" },
  "quick_replies.update": { area: "settings", did: "changed the quick replies" },
  "recipient.create": { area: "recipients", did: "added a recipient" },
  "recipient.update": { area: "recipients", did: "changed a recipient" },
  "recipient.delete": { area: "recipients", did: "removed a recipient" },
  "recipients.order": { area: "recipients", did: "changed the order of the recipients" },
  "conversation.claim": { area: "chats", did: "took a chat" },
  "conversation.assign": { area: "chats", did: "assigned a chat" },
  "conversation.end_wait": { area: "chats", did: "said that a customer needs no answer" },
  "conversation.send_now": { area: "chats", did: "sent a text to a customer at night" },
  "conversation.edit_contact": { area: "chats", did: "changed a customer's details" },
  "conversation.close": { area: "chats", did: "closed a chat" },
  "conversation.block": { area: "chats", did: "blocked a chat" },
  "number.block": { area: "chats", did: "blocked a number" },
  "number.unblock": { area: "chats", did: "unblocked a number" },
  "conversation.reopen": { area: "chats", did: "reopened a chat" },
  "conversation.delete": { area: "chats", did: "deleted a chat" },
  "customer.delete": { area: "chats", did: "deleted a customer with all their chats" },
  "conversation.revoke_links": { area: "chats", did: "revoked the links of a chat" },
  "link.open": { area: "chats", did: "opened a chat by the link in a text" },
  "link.renew": { area: "chats", did: "asked for a new link to a chat" },
  "notifications.test": { area: "notices", did: "sent a test" },
  "dead_letter.dismiss": { area: "notices", did: "dismissed a message that was set aside" },
  "dead_letter.replay": { area: "notices", did: "replayed a message that was set aside" },
};

/** Actions of a newer server are shown as they are. */
export function didOf({ action }: Line): string {
  return ACTIONS[action]?.did ?? action.replaceAll(".", " ").replaceAll("_", " ");
}

const AREA_OF_TARGET: Readonly<Record<string, Area>> = {
  user: "people",
  invitation: "people",
  settings: "settings",
  site: "settings",
  recipient: "recipients",
  conversation: "chats",
};

export function areaOf({ action, target }: Line): Area | null {
  return ACTIONS[action]?.area ?? AREA_OF_TARGET[target.split(":")[0] ?? ""] ?? null;
}

/** One thing that was said about the change. */
export interface Detail {
  name: string;
  /** What it was before; only where something changed. */
  from?: string;
  to: string;
}

export function detailsOf({ detail }: Line): readonly Detail[] {
  return Object.entries(detail as Record<string, unknown>).map(([key, value]) => {
    const name = key.replaceAll("_", " ");
    return isChange(value)
      ? { name, from: plain(value.from), to: plain(value.to) }
      : { name, to: plain(value) };
  });
}

function isChange(value: unknown): value is { from: unknown; to: unknown } {
  return typeof value === "object" && value !== null && "from" in value && "to" in value;
}

function plain(value: unknown): string {
  if (value === null || value === undefined) return "nothing";
  if (value === true) return "yes";
  if (value === false) return "no";
  if (Array.isArray(value)) return value.length === 0 ? "none" : value.map(plain).join(", ");
  if (typeof value === "object") return parts(value as Record<string, unknown>);
  const text = String(value);
  return NAME.test(text) ? text.replaceAll("_", " ") : text;
}

/** `new_chat` and the like. */
const NAME = /^[a-z]+(_[a-z]+)+$/;

/** "time zone UTC; monday 08:00–12:30, 14:00–18:00". */
function parts(value: Record<string, unknown>): string {
  const { from, to } = value;
  if (typeof from === "string" && typeof to === "string") return `${from}–${to}`;
  const all = Object.entries(value).map(([key, part]) => `${key.replaceAll("_", " ")} ${plain(part)}`);
  return all.length === 0 ? "none" : all.join("; ");
}

export interface Filter {
  area: Area | null;
  /** Part of a name, a mail address or a target, in any case. */
  text: string;
}

export function fits(line: Line, { area, text }: Filter): boolean {
  if (area && areaOf(line) !== area) return false;
  const wanted = text.trim().toLowerCase();
  if (!wanted) return true;
  const about = [line.actor, didOf(line), line.action, line.target, JSON.stringify(line.detail)];
  return about.some((part) => part.toLowerCase().includes(wanted));
}
