/** Fake on-call and time-off endpoints. Time off is stored, but tests set the resulting shifts. */
import { randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import { ago, type Desk } from "./chat-state.ts";
import { noticesOf } from "./notice-state.ts";
import { created, noContent, ok, problem, route } from "./route-helpers.ts";
import { routingOf } from "./routing.ts";

type OnCallState = Schemas["Duty"] & {
  /** Returned when time off is added. */
  changedShifts: Schemas["Shift"][];
};

const STATES = new WeakMap<Desk, OnCallState>();

/** Returns state that tests can mutate. */
export function onCallOf(desk: Desk): OnCallState {
  const stored = STATES.get(desk) ?? { shifts: [], absences: [], changedShifts: [] };
  STATES.set(desk, stored);
  return stored;
}

export const ON_CALL_ROUTES = [
  route("GET", "/duty", ({ desk }) =>
    ok({ shifts: onCallOf(desk).shifts, absences: onCallOf(desk).absences }),
  ),
  route("POST", "/absences", ({ desk, body }) => {
    const { recipient_id, instead_id, from, until } = body as Schemas["NewAbsence"];
    const { recipients } = noticesOf(desk);
    const recipient = recipients.find(({ id }) => id === recipient_id);
    if (!recipient) return problem(404, "not_found");
    const instead = recipients.find(({ id }) => id === instead_id) ?? null;
    const absence = { id: randomUUID(), recipient, instead, from: from ?? ago(0), until };
    onCallOf(desk).absences.push(absence);
    return created({ absence, shifts: onCallOf(desk).changedShifts });
  }),
  route("DELETE", "/absences/{id}", ({ desk, params }) => {
    onCallOf(desk).absences = onCallOf(desk).absences.filter(({ id }) => id !== params.id);
    return noContent;
  }),
  route("POST", "/conversations/{id}/pass-on", ({ desk, params: { id = "" }, body }) => {
    const group = routingOf(desk).routing.groups.find((item) => item.id === body.group_id);
    const detail = { group: group?.name } as never;
    desk.recordActivity(id, { type: "change", actor: desk.me.email, action: "conversation.pass_on", detail });
    return ok(desk.update(id, { group_id: String(body.group_id), assignee: null, taker: null }));
  }),
];
