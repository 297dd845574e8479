/** Fake audit log, health, and dead letter endpoints. */

import { noticesOf } from "./notice-state.ts";
import { orgOf } from "./organization-state.ts";
import { noContent, ok, problem, route } from "./route-helpers.ts";

export const OPERATIONS_ROUTES = [
  route("GET", "/audit", ({ db, query }) => {
    const { auditLog } = orgOf(db);
    const after = auditLog.findIndex(({ id }) => id === query.get("cursor"));
    const end = after + 1 + Number(query.get("limit") ?? 50);
    const entries = auditLog.slice(after + 1, end).map((entry) => {
      const customer = [...db.conversations.values()].find(
        ({ id }) => entry.target === `conversation:${id}`,
      )?.name;
      return customer ? { ...entry, customer } : entry;
    });
    return ok({
      entries,
      next_cursor: end < auditLog.length ? (entries.at(-1)?.id ?? null) : null,
    });
  }),
  route("GET", "/health", ({ db }) => {
    const { healthItems, deadLetters } = orgOf(db);
    const status = healthItems.some((item) => item.status === "alarm") ? "alarm" : "ok";
    return ok({
      status,
      words: healthItems,
      ...(db.files.storage && { files: db.files.storage }),
      dead_letters: deadLetters.length,
      monitor_urls: ["https://admin.harbor.example/statusz", "https://chat.harbor.example/readyz"],
      broker_ready: true,
      chat_retention_days: 365,
      staff_reach: noticesOf(db).staffReach,
      unknown: 0,
      unpublished: 0,
      unsettled: 0,
      over_cap: 0,
      oldest_due_at: null,
      oldest_due_age_s: null,
      circuit_open_until: null,
    });
  }),
  route("GET", "/doctor", ({ db }) => ok({ checks: orgOf(db).checks })),
  route("GET", "/connections", () =>
    ok({ revision: 0, twilio: { editable: false }, email: { editable: false } }),
  ),
  route("GET", "/doctor/texting", ({ db }) => ok(orgOf(db).texting)),
  route("GET", "/heartbeat", () => ok({ url: null })),
  route("GET", "/dead-letters", ({ db }) => ok({ dead_letters: orgOf(db).deadLetters })),
  route("DELETE", "/dead-letters/{id}", ({ db, params }) => {
    const org = orgOf(db);
    org.deadLetters = org.deadLetters.filter(({ id }) => id !== params.id);
    return noContent;
  }),
  route("POST", "/dead-letters/{id}/replay", ({ db, params }) => {
    const org = orgOf(db);
    if (!org.deadLetters.some(({ id }) => id === params.id)) {
      return problem("already_replayed");
    }
    org.deadLetters = org.deadLetters.filter(({ id }) => id !== params.id);
    return { status: 202 };
  }),
];
