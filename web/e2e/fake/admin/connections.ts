/** Fake post-chat, webhook, API token, and identity endpoints. Nothing is sent: tests set each job's result. */
import { randomBytes, randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import { ago, type Desk } from "./desk.ts";
import { type Answer, type Call, created, nothing, ok, problem, route } from "./route.ts";

type Hook = Schemas["Hook"];
type Outgoing = Schemas["Outgoing"];

const DAY_MIN = 1_440;

class Connections {
  afterChat: Schemas["AfterChat"] = {
    version: 0,
    ask_rating: false,
    review_url: null,
    customer_transcripts: false,
    copies_to: null,
    has_mail: false,
  };
  hooks: Hook[] = [];
  tokens: Schemas["ApiToken"][] = [];
  identity: Schemas["Identity"] = { secret: null, old_secret_until: null };
  /** Newest first. */
  outgoing: Outgoing[] = [];

  plan(what: Partial<Outgoing> & { event: string }): Outgoing {
    const now = ago(0);
    const planned: Outgoing = {
      id: randomUUID(),
      state: "waiting",
      attempts: 0,
      next_at: now,
      created_at: now,
      ...what,
    };
    this.outgoing.unshift(planned);
    return planned;
  }

  /** Completes every due job with this result. A `last_error` marks them as failed. */
  settle(end: Pick<Outgoing, "last_status" | "last_error"> = {}): void {
    const state = end.last_error ? "failed" : "done";
    const ended = { state, attempts: 1, next_at: null, last_at: ago(0), last_ms: 300, last_error: null };
    for (const one of this.outgoing) if (one.next_at && one.next_at <= ago(0)) Object.assign(one, ended, end);
  }
}

const STORED = new WeakMap<Desk, Connections>();

export function connectionsOf(desk: Desk): Connections {
  const known = STORED.get(desk) ?? new Connections();
  STORED.set(desk, known);
  return known;
}

const absent = () => problem(403, "confirm_first", "log in again, or confirm with your password");
const accepted: Answer = { status: 202 };
const secret = (prefix: string) => prefix + randomBytes(32).toString("base64url");

const ofHook = (method: string, path: string, handle: (hook: Hook, call: Call) => Answer) =>
  route(method, `/hooks/{id}${path}`, (call) => {
    const hook = connectionsOf(call.desk).hooks.find(({ id }) => id === call.params.id);
    return hook ? handle(hook, call) : problem(404, "hook_not_found");
  });

const AFTER_CHAT = [
  route("GET", "/after-chat", ({ desk }) => ok(connectionsOf(desk).afterChat)),
  route("PUT", "/after-chat", ({ desk, body }) => {
    const all = connectionsOf(desk);
    const next = body as Schemas["AfterChat"];
    if (next.version !== all.afterChat.version) return problem(409, "settings_changed");
    if (next.copies_to && next.copies_to !== all.afterChat.copies_to && !desk.present) return absent();
    all.afterChat = { ...next, version: next.version + 1 };
    return ok(all.afterChat);
  }),
  route("POST", "/conversations/{id}/transcript", ({ desk, params, body }) => {
    const [id, address] = [params.id ?? "", String(body.address)];
    const mail = connectionsOf(desk).plan({ event: "transcript.agent", conversation_id: id, address });
    const change = { actor: desk.me.email, action: "conversation.mail", detail: {} };
    desk.note(id, { type: "change", ...change }, mail.created_at);
    return accepted;
  }),
];

const HOOKS = [
  route("GET", "/hooks", ({ desk }) => ok<Schemas["Hooks"]>({ hooks: connectionsOf(desk).hooks })),
  route("POST", "/hooks", ({ desk, body }) => {
    if (!desk.present) return absent();
    const { url, events } = body as Schemas["NewHook"];
    if (!url.startsWith("https://"))
      return problem(422, "address_not_allowed", "The address must begin with https://.", "/url");
    const hook: Hook = {
      id: randomUUID(),
      url,
      events,
      secret: secret("whsec_"),
      sentence_only: new URL(url).host === "hooks.slack.com",
      created_at: ago(0),
    };
    connectionsOf(desk).hooks.push(hook);
    return created(hook);
  }),
  ofHook("PATCH", "", (hook, { body: { on, ...rest } }) => {
    if (on !== undefined) hook.off_reason = on ? null : "by_hand";
    return ok(Object.assign(hook, rest));
  }),
  ofHook("DELETE", "", (hook, { desk }) => {
    const all = connectionsOf(desk);
    all.hooks = all.hooks.filter((one) => one !== hook);
    return nothing;
  }),
  ofHook("POST", "/secret", (hook) =>
    ok(Object.assign(hook, { secret: secret("whsec_"), old_secret_until: ago(-DAY_MIN) })),
  ),
  ofHook("POST", "/test", (hook, { desk }) => {
    const { id } = connectionsOf(desk).plan({ event: "test", hook_id: hook.id });
    return { ...accepted, body: { id } };
  }),
  route("GET", "/outgoing", ({ desk, query }) => {
    const rows = connectionsOf(desk)
      .outgoing.filter(({ hook_id }) => (hook_id ?? null) === query.get("hook"))
      .filter(({ last_error }) => query.get("failed") !== "true" || last_error);
    const from = Number(query.get("cursor") ?? 0);
    const upTo = from + Number(query.get("limit") ?? 50);
    const next_cursor = upTo < rows.length ? String(upTo) : null;
    return ok<Schemas["OutgoingPage"]>({ outgoing: rows.slice(from, upTo), next_cursor });
  }),
  route("POST", "/outgoing/{id}/again", ({ desk, params }) => {
    const known = connectionsOf(desk).outgoing.find(({ id }) => id === params.id);
    if (!known) return problem(404, "not_found", "it is older than 30 days");
    Object.assign(known, { state: "waiting", attempts: 0, next_at: ago(0), last_error: null });
    return accepted;
  }),
];

const SECRETS = [
  route("GET", "/tokens", ({ desk }) => ok<Schemas["ApiTokens"]>({ tokens: connectionsOf(desk).tokens })),
  route("POST", "/tokens", ({ desk, body }) => {
    if (!desk.present) return absent();
    const { name, role, days } = body as Schemas["NewApiToken"];
    const made = { id: randomUUID(), expires_at: ago(-days * DAY_MIN) };
    const made_by = { id: desk.me.id, name: desk.me.name };
    connectionsOf(desk).tokens.push({ ...made, name, role, made_by, works: true, created_at: ago(0) });
    return created<Schemas["ApiTokenMade"]>({ ...made, token: secret("deskbell_") });
  }),
  route("DELETE", "/tokens/{id}", ({ desk, params }) => {
    const all = connectionsOf(desk);
    all.tokens = all.tokens.filter(({ id }) => id !== params.id);
    return nothing;
  }),
  route("GET", "/identity", ({ desk }) => ok(connectionsOf(desk).identity)),
  route("POST", "/identity", ({ desk }) => {
    const all = connectionsOf(desk);
    all.identity = { secret: secret(""), old_secret_until: all.identity.secret ? ago(-DAY_MIN) : null };
    return ok(all.identity);
  }),
  route("DELETE", "/identity", ({ desk }) => {
    const all = connectionsOf(desk);
    all.identity = { secret: null, old_secret_until: null };
    return ok(all.identity);
  }),
];

export const connectionRoutes = [...AFTER_CHAT, ...HOOKS, ...SECRETS];
