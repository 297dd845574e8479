/** How a lead ended. */
import type { Outcome } from "../api/types.ts";

export const OUTCOME_LABELS: Readonly<Record<Outcome, string>> = {
  booked: "Booked",
  lost: "Lost",
  not_a_lead: "Not a lead",
};

export const OUTCOMES = Object.keys(OUTCOME_LABELS) as readonly Outcome[];
