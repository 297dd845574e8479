import type { Schemas } from "@deskbell/api-client/admin";

export type Numbers = Schemas["Numbers"];
/** Three hours of the week. */
export type Cell = Schemas["CellCount"];
export type Waited = Schemas["Waited"];
export type Step = Schemas["ChatStep"];

/** Which of a period's chats, in the server's words. */
export interface Narrowing {
  /** With commas between. */
  waited?: string;
  weekday?: number;
  hour?: number;
  reached?: Step;
  stopped_at?: Step;
  page?: string;
  /** With commas between. */
  rating?: string;
}

/** The chats behind one number. */
export interface Counted extends Narrowing {
  from: string;
  to: string;
}
