/** Fake reports. Nothing is calculated: tests set the figures, and drill-down lists return every chat. */
import type { Schemas } from "@deskbell/api-client/admin";
import type { FakeDb } from "./db.ts";
import { ok, route } from "./route-helpers.ts";

const STATES = new WeakMap<FakeDb, Schemas["Report"]>();

export const DANA_ID = "01900000-0000-7000-8000-00000000da4a";

const stats = (chats: number, median_s: number | null = 240, slow = 0): Schemas["ResponseStats"] => ({
  chats,
  replied: median_s === null ? 0 : chats,
  slow,
  median_s,
  p90_s: median_s && median_s * 5,
});

const leads = (booked: number, lost: number, undecided: number): Schemas["LeadCount"] => ({
  total: booked + lost + undecided,
  booked,
  lost,
  undecided,
});

/** Returns a sample report that tests can mutate. */
export function reportOf(db: FakeDb): Schemas["Report"] {
  const report = STATES.get(db) ?? {
    from: "2026-09-18",
    to: "2026-12-16",
    chats: 6,
    leads: leads(3, 1, 2),
    totals: stats(6, 240, 2),
    waiting: 0,
    previous: { from: "2026-06-20", to: "2026-09-17", stats: stats(4, 320, 1) },
    interval: "week",
    series: [
      { from: "2026-09-18", to: "2026-09-20", stats: stats(0, null) },
      { from: "2026-09-21", to: "2026-09-27", stats: stats(6, 240, 2) },
      { from: "2026-09-28", to: "2026-10-04", stats: stats(0, null) },
    ],
    teammates: [{ id: DANA_ID, name: "Dana", stats: stats(5, 240, 1), urgent: stats(2, 45) }],
    urgent: stats(2, 45),
    not_urgent: stats(4, 400, 2),
    sources: [
      { source: "website", leads: leads(2, 1, 2), stats: stats(5, 240, 2) },
      { source: "text", leads: leads(0, 0, 0), stats: stats(0, null) },
      { source: "call", leads: leads(1, 0, 0), stats: stats(1) },
    ],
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
    cells: [{ weekday: 7, hour: 9, chats: 6, over_15_min: 2, slow: 2 }],
    steps: [
      { step: "written", reached: 6, stopped: 0 },
      { step: "sent", reached: 6, stopped: 0 },
      { step: "delivered", reached: 6, stopped: 1 },
      { step: "opened", reached: 5, stopped: 0 },
      { step: "answered", reached: 5, stopped: 5 },
    ],
    texts: { messages: 9, segments: 12, cost: { amount: "0.6000", currency: "USD" } },
    pages: [{ page: "https://harbor.example/boilers", chats: 1 }],
    other_pages: 5,
    ratings: { good: 1, bad: 1 },
  };
  STATES.set(db, report);
  return report;
}

export const REPORT_ROUTES = [route("GET", "/reports", ({ db }) => ok(reportOf(db)))];
