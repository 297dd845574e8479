/** The routing has the version of all notification settings, so most refusals for an old version concern something else. */
import { api, the } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { same } from "../notifications/settings/merge.ts";
import type { Routing, StoredRouting } from "./types.ts";

const TRIES_MAX = 4;

export type Field = keyof Routing;

export interface Edit {
  /** What the person saw when they began to change it. */
  base: Partial<Routing>;
  change: Partial<Routing>;
}

export const fieldsOf = (change: Partial<Routing>) => Object.keys(change) as Field[];

/** Somebody else has changed the very same thing. */
export class Clash extends Error {
  constructor(
    readonly theirs: StoredRouting,
    readonly fields: readonly Field[],
  ) {
    super("Somebody else has changed this meanwhile.");
    this.name = "Clash";
  }
}

export async function save({ base, change }: Edit, known: StoredRouting): Promise<StoredRouting> {
  let onto = known;
  for (let tries = 1; ; tries += 1) {
    const { version, routing } = onto;
    const clashes = fieldsOf(change).filter(
      (field) => !same(routing[field], base[field]) && !same(routing[field], change[field]),
    );
    if (clashes.length > 0) throw new Clash(onto, clashes);
    try {
      const body = { version, routing: { ...routing, ...change } };
      return await the<StoredRouting>(api.PUT("/api/v1/routing", { body }));
    } catch (error) {
      if (!Problem.is(error) || error.status !== 409 || tries === TRIES_MAX) throw error;
      onto = await the<StoredRouting>(api.GET("/api/v1/routing"));
    }
  }
}
