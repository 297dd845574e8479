/** Saves routing, retrying on 409. All notification settings share one version, so most 409s are unrelated edits. */
import { api, unwrap } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { type Edit, type Field, findConflicts, rebaseEdit } from "./merge.ts";
import type { StoredRouting } from "./types.ts";

const MAX_ATTEMPTS = 4;

/** Someone else changed the same field. */
export class Conflict extends Error {
  constructor(
    readonly theirs: StoredRouting,
    readonly fields: readonly Field[],
  ) {
    super("Someone else changed this while you were editing.");
    this.name = "Clash";
  }
}

export async function saveRouting(edit: Edit, stored: StoredRouting): Promise<StoredRouting> {
  let latest = stored;
  for (let attempt = 1; ; attempt += 1) {
    const { version, routing } = latest;
    const fields = findConflicts(edit, routing);
    if (fields.length > 0) throw new Conflict(latest, fields);
    try {
      // The form has already decided who is on call.
      const body = {
        version,
        keep_current_shift: false,
        routing: { ...routing, ...rebaseEdit(edit, routing, "mine").change },
      };
      return await unwrap<StoredRouting>(api.PUT("/api/v1/routing", { body }));
    } catch (error) {
      if (!Problem.is(error) || error.status !== 409 || attempt === MAX_ATTEMPTS) throw error;
      latest = await unwrap<StoredRouting>(api.GET("/api/v1/routing"));
    }
  }
}
