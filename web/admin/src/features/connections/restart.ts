/** Deskbell restarts to apply a changed account. */
import type { Schemas } from "@deskbell/api-client/admin";
import { Problem } from "@deskbell/core/api/problem.ts";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";

const POLL_INTERVAL_MS = 500;
/** A restart first waits for texts and emails that are being sent. */
const TIMEOUT_MS = 90_000;

type Change = Schemas["ConnectionChange"];

export async function waitForRestart(saving: Promise<Change>): Promise<Change> {
  const change = await saving.catch((error: unknown) => {
    const isUnavailable = Problem.is(error, "unavailable");
    throw isUnavailable
      ? new Error("Couldn't save. The server's disk may be full, so check Settings > Health.")
      : error;
  });

  const signal = AbortSignal.timeout(TIMEOUT_MS);
  while (!signal.aborted) {
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
    try {
      const { revision } = await unwrap(api.GET("/api/v1/connections", { signal }));
      if (revision >= change.revision) {
        return change;
      }
    } catch (error) {
      if (Problem.is(error) && !error.isTransient) {
        throw error;
      }
    }
  }

  throw new Error("Deskbell didn't restart with the new settings. Reload this page to see which are in use.");
}

/** Most pages depend on whether Deskbell can text, call, and email. */
export function refetchAll(): Promise<void> {
  return queryClient.invalidateQueries();
}
