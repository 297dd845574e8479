/** Fake reports. Nothing is calculated: tests set the figures, and drill-down lists return every chat. */
import type { Schemas } from "@deskbell/api-client/admin";
import type { FakeDb } from "./db.ts";
import { ok, route } from "./route-helpers.ts";

const STATES = new WeakMap<FakeDb, Schemas["Numbers"]>();

/** Returns a sample report that tests can mutate. */
export function reportOf(db: FakeDb): Schemas["Numbers"] {
  const report = STATES.get(db) ?? {
    from: "2026-09-18",
    to: "2026-12-16",
    chats: 6,
    waited: [
      { waited: "minute", up_to_s: 60, chats: 1 },
      { waited: "five_minutes", up_to_s: 300, chats: 2 },
      { waited: "quarter_hour", up_to_s: 900, chats: 1 },
      { waited: "hour", up_to_s: 3_600, chats: 1 },
      { waited: "day", up_to_s: 86_400, chats: 0 },
      { waited: "longer", up_to_s: null, chats: 0 },
      { waited: "never", up_to_s: null, chats: 1 },
      { waited: "still", up_to_s: null, chats: 0 },
    ],
    cells: [{ weekday: 7, hour: 9, chats: 6, over_15_min: 2 }],
    steps: [
      { step: "written", reached: 6, stopped: 0 },
      { step: "sent", reached: 6, stopped: 0 },
      { step: "delivered", reached: 6, stopped: 1 },
      { step: "opened", reached: 5, stopped: 0 },
      { step: "answered", reached: 5, stopped: 5 },
    ],
    texts: { segments: 12, cost: { amount: "0.6000", currency: "USD" } },
    pages: [{ page: "https://harbor.example/boilers", chats: 1 }],
    ratings: { good: 1, bad: 1 },
  };
  STATES.set(db, report);
  return report;
}

export const REPORT_ROUTES = [route("GET", "/numbers", ({ db }) => ok(reportOf(db)))];
