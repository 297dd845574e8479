/** Fake first-run setup endpoints. */
import type { FakeDb } from "./db.ts";
import { orgOf } from "./organization-state.ts";
import { noContent, ok, problem, route } from "./route-helpers.ts";

interface PendingSetup {
  code: string;
}

const pendingSetups = new WeakMap<FakeDb, PendingSetup>();

/** Simulates a new installation with no accounts and the given setup code. */
export function requireSetup(db: FakeDb, code: string): void {
  db.loggedIn = false;
  pendingSetups.set(db, { code });
  orgOf(db).settings.business_name = "Deskbell";
}

export const SETUP_ROUTES = [
  route(
    "GET",
    "/setup",
    ({ db }) => ok({ needed: pendingSetups.has(db), business_name: orgOf(db).settings.business_name }),
    true,
  ),
  route(
    "POST",
    "/setup",
    ({ db, body }) => {
      const pending = pendingSetups.get(db);
      if (!pending) {
        return problem("setup_done");
      }
      if (body.code !== pending.code) {
        return problem("wrong_setup_code");
      }
      if (String(body.password).includes("password")) {
        return problem("common_password");
      }
      db.me = { ...db.me, name: String(body.name), email: String(body.email) };
      db.loggedIn = true;
      const { business_name, time_zone, country } = body;
      Object.assign(orgOf(db).settings, { business_name, time_zone, country });
      pendingSetups.delete(db);
      return noContent;
    },
    true,
  ),
];
