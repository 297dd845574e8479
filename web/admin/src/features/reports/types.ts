import type { Schemas } from "@deskbell/api-client/admin";

export type Report = Schemas["Numbers"];
/** A three-hour block of the week. */
export type HeatmapCell = Schemas["CellCount"];
export type WaitBucket = Schemas["Waited"];
export type FunnelStep = Schemas["ChatStep"];

/** API query parameters that select a metric's chats. */
export interface MetricFilter {
  /** Comma-separated. */
  waited?: string;
  weekday?: number;
  hour?: number;
  reached?: FunnelStep;
  stopped_at?: FunnelStep;
  page?: string;
  /** Comma-separated. */
  rating?: string;
}

/** A metric filter with its date range. */
export interface ReportChatsFilter extends MetricFilter {
  from: string;
  to: string;
}
