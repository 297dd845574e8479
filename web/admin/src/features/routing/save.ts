/** Saves routing, retrying on 409. All notification settings share one version, so most 409s are unrelated edits. */
import { api, the } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { clashes, type Edit, type Field, rebased } from "./merge.ts";
import type { StoredRouting } from "./types.ts";

const TRIES_MAX = 4;

/** Someone else changed the same field. */
export class Clash extends Error {
  constructor(
    readonly theirs: StoredRouting,
    readonly fields: readonly Field[],
  ) {
    super("Someone else changed this while you were editing.");
    this.name = "Clash";
  }
}

export async function save(edit: Edit, known: StoredRouting): Promise<StoredRouting> {
  let onto = known;
  for (let tries = 1; ; tries += 1) {
    const { version, routing } = onto;
    const fields = clashes(edit, routing);
    if (fields.length > 0) throw new Clash(onto, fields);
    try {
      // The form has already decided who is on call.
      const body = {
        version,
        keep_current_shift: false,
        routing: { ...routing, ...rebased(edit, routing, "mine").change },
      };
      return await the<StoredRouting>(api.PUT("/api/v1/routing", { body }));
    } catch (error) {
      if (!Problem.is(error) || error.status !== 409 || tries === TRIES_MAX) throw error;
      onto = await the<StoredRouting>(api.GET("/api/v1/routing"));
    }
  }
}
