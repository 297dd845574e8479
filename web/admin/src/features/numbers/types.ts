import type { Schemas } from "@deskbell/api-client/admin";

export type Numbers = Schemas["Numbers"];
/** A three-hour block of the week. */
export type Cell = Schemas["CellCount"];
export type Waited = Schemas["Waited"];
export type Step = Schemas["ChatStep"];

/** API query parameters that select a metric's chats. */
export interface Narrowing {
  /** Comma-separated. */
  waited?: string;
  weekday?: number;
  hour?: number;
  reached?: Step;
  stopped_at?: Step;
  page?: string;
  /** Comma-separated. */
  rating?: string;
}

/** A metric filter with its date range. */
export interface Counted extends Narrowing {
  from: string;
  to: string;
}
