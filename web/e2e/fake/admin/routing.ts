/** Who is told of a chat. */
import type { Schemas } from "@deskbell/api-client/admin";
import type { Desk } from "./desk.ts";
import { ok, route } from "./route.ts";

const STORED = new WeakMap<Desk, Schemas["StoredRouting"]>();

/** A test changes what this gives. */
export function routingOf(desk: Desk): Schemas["StoredRouting"] {
  const stored = STORED.get(desk) ?? {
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
  STORED.set(desk, stored);
  return stored;
}

export const ROUTING = [route("GET", "/routing", ({ desk }) => ok(routingOf(desk)))];
