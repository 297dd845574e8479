/** Fake notification routing endpoints. */
import { randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import type { Desk } from "./desk.ts";
import { noticesOf } from "./notice-state.ts";
import { orgOf } from "./organization.ts";
import { ok, problem, route } from "./route.ts";

const STATES = new WeakMap<Desk, Schemas["StoredRouting"]>();

/** Returns state that tests can mutate. */
export function routingOf(desk: Desk): Schemas["StoredRouting"] {
  const stored = STATES.get(desk) ?? {
    version: 7,
    routing: {
      groups: [],
      urgent: { owner_after_min: 3, everybody_after_min: 10, call_after_min: null },
      share: { on: false, most: 4, back_after_min: 2 },
    },
    time_zone: "America/New_York",
    can_call: true,
    hears_keys: true,
    call_number: "+14155550100",
  };
  stored.version = orgOf(desk).settings.version;
  STATES.set(desk, stored);
  return stored;
}

/** Simpler than the real server: the group's first member is always on call, and the time zone is fixed at UTC-5. */
function previewRouting(desk: Desk, request: Schemas["RehearsalQuestion"]): Schemas["Rehearsal"] {
  const { groups, urgent } = request.routing ?? routingOf(desk).routing;
  const group =
    groups.find(({ pages }) => pages?.some((page) => request.page_url?.startsWith(page))) ?? groups[0];
  const people = noticesOf(desk).recipients.map(({ id, name }) => ({ id, name }));
  const onCall = people.find(({ id }) => id === group?.members[0]);
  const word = /burst pipe/i.test(request.message) ? "burst pipe" : null;
  const after = (minutes: number) =>
    new Date(Date.parse(`${request.at}-05:00`) + minutes * 60_000).toISOString();
  const step = (minutes: number): Schemas["RehearsedStep"] => {
    const at = after(minutes);
    const isDue = (from: number | null | undefined) => minutes >= (from ?? Number.POSITIVE_INFINITY);
    const texted = onCall && !isDue(urgent.everybody_after_min) ? [onCall] : people;
    const called = word && isDue(urgent.call_after_min) ? texted : [];
    return {
      at,
      after_s: minutes * 60,
      told: [
        ...texted.map((recipient) => ({
          recipient,
          by: "sms" as const,
          at,
          text: `Maria: ${request.message}`,
        })),
        ...called.map((recipient) => ({
          recipient,
          by: "call" as const,
          at,
          text: "Emergency for Harbor Plumbing.",
        })),
      ],
      not_told: people
        .filter((person) => !texted.includes(person))
        .map((recipient) => ({
          recipient,
          reason: "not_in_turn",
          explanation: `${onCall?.name} is on duty.`,
        })),
    };
  };
  return {
    at: after(0),
    kind: word ? "urgent_chat" : "new_chat",
    word,
    group: group?.name ?? null,
    customer_reads: word ? ["We are being texted now, day or night."] : [],
    steps: [0, 3, 10, 30, 1_745, 1_805, 1_865].map(step),
  };
}

export const ROUTING_ROUTES = [
  route("GET", "/routing", ({ desk }) => ok(routingOf(desk))),
  route("PUT", "/routing", ({ desk, body }) => {
    if (body.version !== routingOf(desk).version)
      return problem(409, "settings_changed", "somebody has changed the settings meanwhile");
    routingOf(desk).routing = body.routing as Schemas["Routing"];
    orgOf(desk).settings.version += 1;
    return ok(routingOf(desk));
  }),
  route("POST", "/routing/rehearse", ({ desk, body }) =>
    ok(previewRouting(desk, body as Schemas["RehearsalQuestion"])),
  ),
  route("POST", "/notifications/recipients/{id}/call", ({ desk, params }) => {
    const notices = noticesOf(desk);
    const recipient = notices.recipients.find(({ id }) => id === params.id);
    if (!recipient) return problem(404, "not_found", "there is no such recipient");
    const event_id = randomUUID();
    notices.tests.add(event_id);
    notices.addDelivery("test_notification", recipient, 0, {
      event_id,
      provider: "call",
      state: "sent",
      step: "sent",
    });
    return { status: 202, body: { event_id } };
  }),
];
