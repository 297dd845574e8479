/** Fake reports and drill-down filters, computed from the desk's chats. Days and hours are in UTC. */
import type { Schemas } from "@deskbell/api-client/admin";
import { ago, type StoredConversation } from "./desk.ts";
import { orgOf } from "./organization.ts";
import { ok, route } from "./route.ts";

type WaitBucket = Schemas["Waited"];

const WAIT_BUCKETS: readonly (readonly [WaitBucket, number | null])[] = [
  ["minute", 60],
  ["five_minutes", 300],
  ["quarter_hour", 900],
  ["hour", 3_600],
  ["day", 86_400],
  ["longer", null],
  ["never", null],
  ["still", null],
];
const SLOW_BUCKETS: readonly WaitBucket[] = ["hour", "day", "longer", "never"];
const STEPS = ["written", "sent", "delivered", "opened", "answered"] as const;
const TEXTS_PER_CHAT = 2;

export const REPORT_ROUTES = [
  route("GET", "/numbers", ({ desk, query }) => {
    const from = ago((Number(query.get("days") ?? 30) - 1) * 24 * 60).slice(0, 10);
    const to = ago(0).slice(0, 10);
    const period = new URLSearchParams({ from, to });
    const chats = [...desk.conversations.values()]
      .filter((chat) => matchesReportFilter(chat, period))
      .map(computeMetrics);
    const count = (predicate: (chat: ChatMetrics) => boolean) => chats.filter(predicate).length;
    const cells = new Map<string, Schemas["CellCount"]>();
    for (const { weekday, hour, waited } of chats) {
      const cell = cells.get(`${weekday} ${hour}`) ?? { weekday, hour, chats: 0, over_15_min: 0 };
      cell.chats += 1;
      cell.over_15_min += Number(SLOW_BUCKETS.includes(waited));
      cells.set(`${weekday} ${hour}`, cell);
    }
    const { price_per_segment: price, currency = "USD" } = orgOf(desk).settings;
    const segments = TEXTS_PER_CHAT * chats.length;
    return ok<Schemas["Numbers"]>({
      from,
      to,
      chats: chats.length,
      waited: WAIT_BUCKETS.map(([waited, up_to_s]) => ({
        waited,
        up_to_s,
        chats: count((chat) => chat.waited === waited),
      })),
      cells: [...cells.values()],
      steps: STEPS.map((step, index) => ({
        step,
        reached: count((chat) => STEPS.indexOf(chat.step) >= index),
        stopped: count((chat) => chat.step === step),
      })),
      texts: { segments, cost: price ? { amount: (Number(price) * segments).toFixed(4), currency } : null },
      pages: [...new Set(chats.flatMap(({ page }) => page ?? []))]
        .map((page) => ({ page, chats: count((chat) => chat.page === page) }))
        .sort((a, b) => b.chats - a.chats)
        .slice(0, 5),
      ratings: {
        good: count(({ rating }) => rating === "good"),
        bad: count(({ rating }) => rating === "bad"),
      },
    });
  }),
];

/** Every chat matches if the query has no date range. */
export function matchesReportFilter(chat: StoredConversation, query: URLSearchParams): boolean {
  const [from, to] = [query.get("from"), query.get("to")];
  if (!from || !to) return true;
  const day = chat.created_at.slice(0, 10);
  const { waited, weekday, hour, step, page, rating } = computeMetrics(chat);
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

type ChatMetrics = ReturnType<typeof computeMetrics>;

function computeMetrics(chat: StoredConversation) {
  const startedAt = new Date(chat.created_at);
  return {
    waited: getWaitBucket(chat),
    weekday: startedAt.getUTCDay() || 7,
    hour: startedAt.getUTCHours() - (startedAt.getUTCHours() % 3),
    step: getFunnelStep(chat),
    page: chat.page_url?.split(/[?#]/)[0],
    rating: chat.rating?.rating,
  };
}

function getWaitBucket({ created_at, first_reply_at }: StoredConversation): WaitBucket {
  if (!first_reply_at) return created_at > ago(60) ? "still" : "never";
  const seconds = (Date.parse(first_reply_at) - Date.parse(created_at)) / 1_000;
  return WAIT_BUCKETS.find(([, upTo]) => upTo === null || seconds <= upTo)?.[0] ?? "longer";
}

function getFunnelStep({ first_reply_at, assignee, seen_by_agent }: StoredConversation): Schemas["ChatStep"] {
  if (first_reply_at) return "answered";
  return assignee || seen_by_agent > 0 ? "opened" : "delivered";
}
