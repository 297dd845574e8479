/** Deskbell restarts to apply a changed account. */
import type { Schemas } from "@deskbell/api-client/admin";
import { Problem } from "@deskbell/core/api/problem.ts";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";

const POLL_INTERVAL_MS = 500;
/** A restart first waits up to 25 seconds for uploads to finish. */
const TIMEOUT_MS = 90_000;

type Change = Schemas["ConnectionChange"];

export async function waitForRestart(saving: Promise<Change>): Promise<Change> {
  const change = await saving;
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  while (!signal.aborted) {
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
    try {
      const { revision } = await unwrap(api.GET("/api/v1/connections", { signal }));
      if (revision >= change.revision) return change;
    } catch (error) {
      if (Problem.is(error) && !error.isTransient) throw error;
    }
  }
  throw new Error("Deskbell didn't restart with the new settings. Reload this page to see which are in use.");
}

/** Most pages depend on whether Deskbell can text, call, and email. */
export function refetchAll(): Promise<void> {
  return queryClient.invalidateQueries();
}
