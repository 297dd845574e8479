/** Refetches the current user after an account change. */
import { queries } from "../../app/queries.ts";
import { meQuery } from "../../app/session.ts";

export function readAccountAgain(): Promise<void> {
  return queries.invalidateQueries(meQuery);
}
