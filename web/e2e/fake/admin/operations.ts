/** Fake audit log, health, and dead letter endpoints. */

import { noticesOf } from "./notice-state.ts";
import { orgOf } from "./organization-state.ts";
import { noContent, ok, problem, route } from "./route-helpers.ts";

export const OPERATIONS_ROUTES = [
  route("GET", "/audit", ({ desk, query }) => {
    const { auditLog } = orgOf(desk);
    const after = auditLog.findIndex(({ id }) => id === query.get("cursor"));
    const end = after + 1 + Number(query.get("limit") ?? 50);
    const entries = auditLog.slice(after + 1, end).map((entry) => {
      const customer = [...desk.conversations.values()].find(
        ({ id }) => entry.target === `conversation:${id}`,
      )?.name;
      return customer ? { ...entry, customer } : entry;
    });
    return ok({
      entries,
      next_cursor: end < auditLog.length ? (entries.at(-1)?.id ?? null) : null,
    });
  }),
  route("GET", "/health", ({ desk }) => {
    const { healthItems, deadLetters } = orgOf(desk);
    const status = healthItems.some((item) => item.status === "alarm") ? "alarm" : "ok";
    return ok({
      status,
      words: healthItems,
      ...(desk.files.storage && { files: desk.files.storage }),
      dead_letters: deadLetters.length,
      broker_ready: true,
      staff_reach: noticesOf(desk).staffReach,
      unknown: 0,
      unpublished: 0,
      unsettled: 0,
      over_cap: 0,
      oldest_due_at: null,
      oldest_due_age_s: null,
      circuit_open_until: null,
    });
  }),
  route("GET", "/doctor", ({ desk }) => ok({ checks: orgOf(desk).checks })),
  route("GET", "/dead-letters", ({ desk }) => ok({ dead_letters: orgOf(desk).deadLetters })),
  route("DELETE", "/dead-letters/{id}", ({ desk, params }) => {
    const org = orgOf(desk);
    org.deadLetters = org.deadLetters.filter(({ id }) => id !== params.id);
    return noContent;
  }),
  route("POST", "/dead-letters/{id}/replay", ({ desk, params }) => {
    const org = orgOf(desk);
    if (!org.deadLetters.some(({ id }) => id === params.id))
      return problem(409, "already_replayed", "somebody has replayed this dead letter already");
    org.deadLetters = org.deadLetters.filter(({ id }) => id !== params.id);
    return { status: 202 };
  }),
];
