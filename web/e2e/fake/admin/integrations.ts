/** Fake post-chat, webhook, API token, and identity endpoints. Nothing is sent: tests set each job's result. */
import { randomBytes, randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import { ago, type FakeDb } from "./db.ts";
import {
  created,
  type FakeRequest,
  type FakeResponse,
  noContent,
  ok,
  problem,
  route,
} from "./route-helpers.ts";

type Webhook = Schemas["Webhook"];
type WebhookDelivery = Schemas["WebhookDelivery"];

const MINUTES_PER_DAY = 1_440;

class IntegrationState {
  postChat: Schemas["PostChatSettings"] = {
    version: 0,
    ask_rating: false,
    review_url: null,
    customer_transcripts: false,
    copies_to: null,
    has_mail: false,
  };
  webhooks: Webhook[] = [];
  /** Whether new webhooks get a one-line summary, as Slack does. */
  summaryOnly = false;
  tokens: Schemas["ApiToken"][] = [];
  identity: Schemas["IdentitySecret"] = { secret: null, old_secret_until: null };
  /** Newest first. */
  outboundJobs: WebhookDelivery[] = [];

  enqueue(fields: Partial<WebhookDelivery> & { event: string }): WebhookDelivery {
    const now = ago(0);
    const job: WebhookDelivery = {
      id: randomUUID(),
      state: "waiting",
      attempts: 0,
      next_at: now,
      created_at: now,
      ...fields,
    };
    this.outboundJobs.unshift(job);
    return job;
  }

  /** Completes every due job with this result. A `last_error` marks them as failed. */
  settle(result: Pick<WebhookDelivery, "last_status" | "last_error"> = {}): void {
    const state = result.last_error ? "failed" : "done";
    const ended = { state, attempts: 1, next_at: null, last_at: ago(0), last_ms: 300, last_error: null };
    for (const item of this.outboundJobs) {
      if (item.next_at && item.next_at <= ago(0)) {
        Object.assign(item, ended, result);
      }
    }
  }
}

const STATES = new WeakMap<FakeDb, IntegrationState>();

export function integrationsOf(db: FakeDb): IntegrationState {
  const existing = STATES.get(db) ?? new IntegrationState();
  STATES.set(db, existing);
  return existing;
}

const reauthRequired = () => problem("confirm_first");
const accepted: FakeResponse<never> = { status: 202 };
const secret = (prefix: string) => prefix + randomBytes(32).toString("base64url");

const withWebhook =
  <Body>(handle: (webhook: Webhook, request: FakeRequest) => FakeResponse<Body>) =>
  (request: FakeRequest): FakeResponse<Body> => {
    const webhook = integrationsOf(request.db).webhooks.find(({ id }) => id === request.params.id);
    return webhook ? handle(webhook, request) : problem("hook_not_found");
  };

const POST_CHAT_ROUTES = [
  route("GET", "/after-chat", ({ db }) => ok(integrationsOf(db).postChat)),
  route("PUT", "/after-chat", ({ db, body }) => {
    const state = integrationsOf(db);
    const next = body as Schemas["PostChatSettings"];
    if (next.version !== state.postChat.version) {
      return problem("settings_changed");
    }
    if (next.copies_to && next.copies_to !== state.postChat.copies_to && !db.recentlyAuthenticated) {
      return reauthRequired();
    }
    state.postChat = { ...next, version: next.version + 1 };
    return ok(state.postChat);
  }),
  route("POST", "/conversations/{id}/transcript", ({ db, params, body }) => {
    const id = params.id ?? "";
    const address = String(body.address);
    const email = integrationsOf(db).enqueue({ event: "transcript.agent", conversation_id: id, address });
    const change = { actor: db.me.email, action: "conversation.mail", detail: {} };
    db.recordActivity(id, { type: "change", ...change }, email.created_at);
    return accepted;
  }),
];

function withoutSecret(auth: Schemas["WebhookAuth"] = { type: "none" }): Schemas["WebhookAuthSummary"] {
  if (auth.type === "basic") {
    return { type: auth.type, username: auth.username };
  }
  return auth.type === "header" ? { type: auth.type, name: auth.name } : auth;
}

const WEBHOOK_ROUTES = [
  route("GET", "/webhooks", ({ db }) => ok({ hooks: integrationsOf(db).webhooks })),
  route("POST", "/webhooks", ({ db, body }) => {
    if (!db.recentlyAuthenticated) {
      return reauthRequired();
    }
    const { url, events, format = "json", auth } = body as Schemas["NewWebhook"];
    const webhook: Webhook = {
      id: randomUUID(),
      url,
      events,
      format,
      auth: withoutSecret(auth),
      secret: secret("whsec_"),
      sentence_only: integrationsOf(db).summaryOnly,
      created_at: ago(0),
    };
    integrationsOf(db).webhooks.push(webhook);
    return created(webhook);
  }),
  route(
    "PATCH",
    "/webhooks/{id}",
    withWebhook((webhook, { body: { on, auth, ...rest } }) => {
      if (auth) {
        webhook.auth = withoutSecret(auth as Schemas["WebhookAuth"]);
      }
      if (on !== undefined) {
        webhook.off_reason = on ? null : "by_hand";
      }
      return ok(Object.assign(webhook, rest));
    }),
  ),
  route(
    "DELETE",
    "/webhooks/{id}",
    withWebhook((webhook, { db }) => {
      const state = integrationsOf(db);
      state.webhooks = state.webhooks.filter((item) => item !== webhook);
      return noContent;
    }),
  ),
  route(
    "POST",
    "/webhooks/{id}/secret",
    withWebhook((webhook) =>
      ok(Object.assign(webhook, { secret: secret("whsec_"), old_secret_until: ago(-MINUTES_PER_DAY) })),
    ),
  ),
  route(
    "POST",
    "/webhooks/{id}/test",
    withWebhook((webhook, { db }) => {
      const { id } = integrationsOf(db).enqueue({ event: "test", hook_id: webhook.id });
      return { ...accepted, body: { id } };
    }),
  ),
  route("GET", "/webhook-deliveries", ({ db, query }) => {
    const rows = integrationsOf(db)
      .outboundJobs.filter(({ hook_id }) => (hook_id ?? null) === query.get("hook"))
      .filter(({ last_error }) => query.get("failed") !== "true" || last_error);
    return ok({ outgoing: rows, next_cursor: null });
  }),
  route("POST", "/webhook-deliveries/{id}/retry", ({ db, params }) => {
    const existing = integrationsOf(db).outboundJobs.find(({ id }) => id === params.id);
    if (!existing) {
      return problem("webhook_delivery_not_found");
    }
    Object.assign(existing, { state: "waiting", attempts: 0, next_at: ago(0), last_error: null });
    return accepted;
  }),
];

const SECRET_ROUTES = [
  route("GET", "/tokens", ({ db }) => ok({ tokens: integrationsOf(db).tokens })),
  route("POST", "/tokens", ({ db, body }) => {
    if (!db.recentlyAuthenticated) {
      return reauthRequired();
    }
    const { name, role, read_only = false } = body as Schemas["NewApiToken"];
    const issued = { id: randomUUID(), expires_at: ago(-365 * MINUTES_PER_DAY) };
    const made_by = { id: db.me.id, name: db.me.name };
    integrationsOf(db).tokens.push({
      ...issued,
      name,
      role,
      read_only,
      made_by,
      works: true,
      created_at: ago(0),
    });
    return created({ ...issued, token: secret("deskbell_") });
  }),
  route("DELETE", "/tokens/{id}", ({ db, params }) => {
    const state = integrationsOf(db);
    state.tokens = state.tokens.filter(({ id }) => id !== params.id);
    return noContent;
  }),
  route("GET", "/contact-forms", () => ok({ enabled: false, has_encoding_errors: false })),
  route("GET", "/identity", ({ db }) => ok(integrationsOf(db).identity)),
  route("POST", "/identity", ({ db }) => {
    const state = integrationsOf(db);
    state.identity = { secret: secret(""), old_secret_until: null };
    return ok(state.identity);
  }),
  route("DELETE", "/identity", ({ db }) => {
    const state = integrationsOf(db);
    state.identity = { secret: null, old_secret_until: null };
    return ok(state.identity);
  }),
];

export const INTEGRATION_ROUTES = [...POST_CHAT_ROUTES, ...WEBHOOK_ROUTES, ...SECRET_ROUTES];
