/** Fake reports and drill-down filters, computed from the desk's chats. Days and hours are in UTC. */
import type { Schemas } from "@deskbell/api-client/admin";
import { ago, type Kept } from "./desk.ts";
import { officeOf } from "./office.ts";
import { ok, route } from "./route.ts";

type Waited = Schemas["Waited"];

const WAITS: readonly (readonly [Waited, number | null])[] = [
  ["minute", 60],
  ["five_minutes", 300],
  ["quarter_hour", 900],
  ["hour", 3_600],
  ["day", 86_400],
  ["longer", null],
  ["never", null],
  ["still", null],
];
const SLOW: readonly Waited[] = ["hour", "day", "longer", "never"];
const STEPS = ["written", "sent", "delivered", "opened", "answered"] as const;
const TEXTS_A_CHAT = 2;

export const NUMBERS = [
  route("GET", "/numbers", ({ desk, query }) => {
    const from = ago((Number(query.get("days") ?? 30) - 1) * 24 * 60).slice(0, 10);
    const to = ago(0).slice(0, 10);
    const period = new URLSearchParams({ from, to });
    const chats = [...desk.conversations.values()].filter((chat) => isCounted(chat, period)).map(factsOf);
    const count = (which: (chat: Facts) => boolean) => chats.filter(which).length;
    const cells = new Map<string, Schemas["CellCount"]>();
    for (const { weekday, hour, waited } of chats) {
      const cell = cells.get(`${weekday} ${hour}`) ?? { weekday, hour, chats: 0, over_15_min: 0 };
      cell.chats += 1;
      cell.over_15_min += Number(SLOW.includes(waited));
      cells.set(`${weekday} ${hour}`, cell);
    }
    const { price_per_segment: price, currency = "USD" } = officeOf(desk).settings;
    const segments = TEXTS_A_CHAT * chats.length;
    return ok<Schemas["Numbers"]>({
      from,
      to,
      chats: chats.length,
      waited: WAITS.map(([waited, up_to_s]) => ({
        waited,
        up_to_s,
        chats: count((chat) => chat.waited === waited),
      })),
      cells: [...cells.values()],
      steps: STEPS.map((step, place) => ({
        step,
        reached: count((chat) => STEPS.indexOf(chat.step) >= place),
        stopped: count((chat) => chat.step === step),
      })),
      texts: { segments, cost: price ? { amount: (Number(price) * segments).toFixed(4), currency } : null },
      pages: [...new Set(chats.flatMap(({ page }) => page ?? []))]
        .map((page) => ({ page, chats: count((chat) => chat.page === page) }))
        .sort((one, other) => other.chats - one.chats)
        .slice(0, 5),
      ratings: {
        good: count(({ rating }) => rating === "good"),
        bad: count(({ rating }) => rating === "bad"),
      },
    });
  }),
];

/** Every chat matches if the query has no date range. */
export function isCounted(chat: Kept, query: URLSearchParams): boolean {
  const [from, to] = [query.get("from"), query.get("to")];
  if (!from || !to) return true;
  const day = chat.created_at.slice(0, 10);
  const { waited, weekday, hour, step, page, rating } = factsOf(chat);
  const has = (name: string, value: unknown) => query.get(name)?.split(",").includes(String(value)) ?? true;
  return (
    !chat.blocked &&
    day >= from &&
    day <= to &&
    has("waited", waited) &&
    has("weekday", weekday) &&
    has("hour", hour) &&
    has("stopped_at", step) &&
    has("rating", rating) &&
    (!query.has("page") || query.get("page") === page) &&
    STEPS.indexOf(step) >= (STEPS as readonly unknown[]).indexOf(query.get("reached"))
  );
}

type Facts = ReturnType<typeof factsOf>;

function factsOf(chat: Kept) {
  const began = new Date(chat.created_at);
  return {
    waited: waitedOf(chat),
    weekday: began.getUTCDay() || 7,
    hour: began.getUTCHours() - (began.getUTCHours() % 3),
    step: stepOf(chat),
    page: chat.page_url?.split(/[?#]/)[0],
    rating: chat.rating?.rating,
  };
}

function waitedOf({ created_at, first_reply_at }: Kept): Waited {
  if (!first_reply_at) return created_at > ago(60) ? "still" : "never";
  const seconds = (Date.parse(first_reply_at) - Date.parse(created_at)) / 1_000;
  return WAITS.find(([, upTo]) => upTo === null || seconds <= upTo)?.[0] ?? "longer";
}

function stepOf({ first_reply_at, assignee, seen_by_agent }: Kept): Schemas["ChatStep"] {
  if (first_reply_at) return "answered";
  return assignee || seen_by_agent > 0 ? "opened" : "delivered";
}
