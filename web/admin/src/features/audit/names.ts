/** Resolves the IDs and email addresses in audit entries to names. */
import type { Schemas } from "@deskbell/api-client/admin";
import { fieldsOf, lookUp } from "./values.ts";

export type Line = Schemas["AuditLine"];

/** Keyed by target, such as `user:…`, and by email address. */
export type Names = ReadonlyMap<string, string>;

interface Named {
  id: string;
  name: string;
}

/** Deleted targets keep their most recently logged name. `entries` must be newest first. */
export function namesOf(
  lines: readonly Line[],
  users: readonly (Named & { email: string })[],
  recipients: readonly Named[],
): Names {
  const names = new Map<string, string>();
  for (const { target, detail } of [...lines].reverse()) {
    const { name, passkey } = fieldsOf(detail);
    const latest = fieldsOf(name).to ?? name;
    if (typeof latest === "string") names.set(passkey ? `passkey:${passkey}` : target, latest);
  }
  for (const { id, name, email } of users) names.set(`user:${id}`, name).set(email, name);
  for (const { id, name } of recipients) names.set(`recipient:${id}`, name);
  return names;
}

const NO_PERSON = {
  start: "Deskbell",
  "first start": "Deskbell",
  import: "Server administrator",
  "command line": "Server administrator",
  "the command line": "Server administrator",
};

const WAYS = { "SMS link": "Via text link", SMS: "Via text", call: "Via phone call" };

export function actorOf({ actor, actor_id }: Line, names: Names): { who: string; how?: string | undefined } {
  const [, name, way] = /^(.*) \(by (SMS link|SMS|call)\)$/s.exec(actor) ?? [];
  if (name && !actor_id) return { who: name, how: lookUp(WAYS, way) };
  const [, token, maker] = /^(.*) \(token of (\S+)\)$/s.exec(actor) ?? [];
  if (maker) return { who: names.get(`user:${actor_id}`) ?? maker, how: `Via API token “${token}”` };
  return { who: names.get(`user:${actor_id}`) ?? names.get(actor) ?? lookUp(NO_PERSON, actor) ?? actor };
}
