/** Fake on-call and time-off endpoints. Shifts have a fixed length and ignore daylight saving time. */
import { randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import type { Desk } from "./desk.ts";
import { noticesOf } from "./notice-state.ts";
import { created, noContent, ok, route } from "./route.ts";
import { routingOf } from "./routing.ts";

type Shift = Schemas["Shift"];
type NamedRecipient = Schemas["NamedRecipient"];

const DAY_MS = 86_400_000;
const STATES = new WeakMap<Desk, { absences: Schemas["Absence"][]; now: () => number }>();

/** Returns state that tests can mutate. */
export function onCallOf(desk: Desk) {
  const stored = STATES.get(desk) ?? { absences: [], now: Date.now };
  STATES.set(desk, stored);
  return stored;
}

const iso = (at: number) => new Date(at).toISOString();

function findRecipient(desk: Desk, recipientId: unknown): NamedRecipient | null {
  const found = noticesOf(desk).recipients.find(({ id }) => id === recipientId);
  return found ? { id: found.id, name: found.name } : null;
}

/** Returns the recipient, or their substitute during time off. */
function resolveAvailable(
  desk: Desk,
  id: string | undefined,
  at: number,
  visited: string[] = [],
): NamedRecipient | null {
  if (!id || visited.includes(id)) return null;
  const away = [...onCallOf(desk).absences]
    .reverse()
    .find(
      ({ recipient, from, until }) => recipient.id === id && Date.parse(from) <= at && at < Date.parse(until),
    );
  return away ? resolveAvailable(desk, away.instead?.id, at, [...visited, id]) : findRecipient(desk, id);
}

function shiftsOf(
  desk: Desk,
  { id, members, turns }: Schemas["Group"],
  from: number,
  until: number,
): Shift[] {
  if (!turns || members.length === 0) return [];
  const timeZone = routingOf(desk).time_zone ?? "UTC";
  const zone = new Date(turns.since).toLocaleString("en", { timeZone, timeZoneName: "longOffset" });
  const first = Date.parse(`${turns.since}T${turns.at}${zone.split("GMT")[1] || "Z"}`);
  const length = turns.every === "week" ? 7 * DAY_MS : DAY_MS;
  const boundaries = onCallOf(desk).absences.flatMap((item) => [
    Date.parse(item.from),
    Date.parse(item.until),
  ]);
  const shifts: Shift[] = [];
  for (let at = from; at < until; ) {
    const shiftIndex = Math.floor((at - first) / length);
    const end = Math.min(until, first + (shiftIndex + 1) * length, ...boundaries.filter((edge) => edge > at));
    const order = members.map((_, index) => members.at((shiftIndex + index) % members.length));
    const recipient = order.map((member) => resolveAvailable(desk, member, at)).find(Boolean) ?? null;
    const in_place_of = recipient?.id === order[0] ? null : findRecipient(desk, order[0]);
    const last = shifts.at(-1);
    if (last && last.recipient?.id === recipient?.id && last.in_place_of?.id === in_place_of?.id)
      last.until = iso(end);
    else shifts.push({ group_id: id, recipient, in_place_of, from: iso(at), until: iso(end) });
    at = end;
  }
  return shifts;
}

const shifts = (desk: Desk, from: number, until: number) =>
  routingOf(desk).routing.groups.flatMap((group) => shiftsOf(desk, group, from, until));

export const ON_CALL_ROUTES = [
  route("GET", "/duty", ({ desk }) => {
    const now = onCallOf(desk).now();
    const absences = onCallOf(desk).absences.filter(({ until }) => Date.parse(until) > now);
    return ok<Schemas["Duty"]>({ shifts: shifts(desk, now, now + 100 * DAY_MS), absences });
  }),
  route("POST", "/absences", ({ desk, body }) => {
    const from = Math.max(onCallOf(desk).now(), Date.parse(String(body.from)) || 0);
    const until = Date.parse(String(body.until));
    const [recipient, instead] = [
      findRecipient(desk, body.recipient_id) as NamedRecipient,
      findRecipient(desk, body.instead_id),
    ];
    const absence = { id: randomUUID(), recipient, instead, from: iso(from), until: iso(until) };
    const before = shifts(desk, from, until).map((shift) => JSON.stringify(shift));
    onCallOf(desk).absences.push(absence);
    const changed = shifts(desk, from, until).filter((shift) => !before.includes(JSON.stringify(shift)));
    return created<Schemas["AbsenceAdded"]>({ absence, shifts: changed });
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
