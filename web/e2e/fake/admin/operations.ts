/** Fake audit log, health, and dead letter endpoints. */

import type { Schemas } from "@deskbell/api-client/admin";
import { noticesOf } from "./notices.ts";
import { officeOf } from "./office.ts";
import { nothing, ok, problem, route } from "./route.ts";

export const OPERATIONS = [
  route("GET", "/audit", ({ desk, query }) => {
    const { log } = officeOf(desk);
    const after = log.findIndex(({ id }) => id === query.get("cursor"));
    const upTo = after + 1 + Number(query.get("limit") ?? 50);
    const entries = log.slice(after + 1, upTo).map((line) => {
      const customer = [...desk.conversations.values()].find(
        ({ id }) => line.target === `conversation:${id}`,
      )?.name;
      return customer ? { ...line, customer } : line;
    });
    return ok<Schemas["AuditPage"]>({
      entries,
      next_cursor: upTo < log.length ? (entries.at(-1)?.id ?? null) : null,
    });
  }),
  route("GET", "/health", ({ desk }) => {
    const { words, deadLetters } = officeOf(desk);
    const status = words.some((word) => word.status === "alarm") ? "alarm" : "ok";
    return ok<Schemas["Health"]>({
      status,
      words,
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
  route("GET", "/doctor", ({ desk }) => ok<Schemas["Diagnosis"]>({ checks: officeOf(desk).checks })),
  route("GET", "/dead-letters", ({ desk }) =>
    ok<Schemas["DeadLetters"]>({ dead_letters: officeOf(desk).deadLetters }),
  ),
  route("DELETE", "/dead-letters/{id}", ({ desk, params }) => {
    const office = officeOf(desk);
    office.deadLetters = office.deadLetters.filter(({ id }) => id !== params.id);
    return nothing;
  }),
  route("POST", "/dead-letters/{id}/replay", ({ desk, params }) => {
    const office = officeOf(desk);
    if (!office.deadLetters.some(({ id }) => id === params.id))
      return problem(409, "already_replayed", "somebody has replayed this dead letter already");
    office.deadLetters = office.deadLetters.filter(({ id }) => id !== params.id);
    return { status: 202 };
  }),
];
