import type { Schemas } from "@deskbell/api-client/admin";

export type Report = Schemas["Report"];
/** A three-hour block of the week. */
export type HeatmapCell = Schemas["HeatmapCell"];
export type WaitBucket = Schemas["WaitBucket"];
export type FunnelStep = Schemas["FunnelStep"];
export type ChatSource = Schemas["ChatSource"];
export type ReportInterval = Schemas["ReportInterval"];
export type ResponseStats = Schemas["ResponseStats"];
export type PeriodStats = Schemas["PeriodStats"];

export interface DateRange {
  from: string;
  to: string;
}

/** API query parameters that select a report. */
export type ReportParams = ({ days: number } | { month: string } | DateRange) & { interval?: ReportInterval };

/** API query parameters that select a metric's chats. The dates default to the report's. */
export interface MetricFilter extends Partial<DateRange> {
  /** Comma-separated. */
  waited?: string;
  slow?: boolean;
  needs_answer?: boolean;
  weekday?: number;
  hour?: number;
  reached?: FunnelStep;
  stopped_at?: FunnelStep;
  page?: string;
  other_pages?: boolean;
  /** Comma-separated. */
  rating?: string;
  outcome?: "booked,lost,none" | "booked" | "lost" | "none";
  was_urgent?: boolean;
  source?: ChatSource;
  replied_by?: string;
}

/** A metric filter with its date range. */
export type ReportChatsFilter = MetricFilter & DateRange;
