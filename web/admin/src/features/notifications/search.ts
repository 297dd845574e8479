/** What the address of Mobile Notifications says: which tab, and what of the log. */
import type { LogFilter } from "./data.ts";
import { KIND_NAMES } from "./kinds.ts";
import { STEPS } from "./words.ts";

export type NotificationsSearch = { tab?: "log" } & LogFilter;

export function notificationsSearch(search: Record<string, unknown>): NotificationsSearch {
  if (search.tab !== "log") return {};
  const step = STEPS.find((one) => one === search.step);
  const kind = KIND_NAMES.find((one) => one === search.kind);
  const recipient_id = typeof search.recipient_id === "string" ? search.recipient_id : "";
  return { tab: "log", ...(step && { step }), ...(kind && { kind }), ...(recipient_id && { recipient_id }) };
}
