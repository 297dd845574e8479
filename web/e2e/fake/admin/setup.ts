/** Fake first-run setup endpoints. */
import type { Desk } from "./chat-state.ts";
import { orgOf } from "./organization-state.ts";
import { noContent, ok, problem, route } from "./route-helpers.ts";

interface PendingSetup {
  code: string;
}

const pendingSetups = new WeakMap<Desk, PendingSetup>();

/** Simulates a new installation with no accounts and the given setup code. */
export function requireSetup(desk: Desk, code: string): void {
  desk.loggedIn = false;
  pendingSetups.set(desk, { code });
  orgOf(desk).settings.business_name = "Deskbell";
}

export const SETUP_ROUTES = [
  route(
    "GET",
    "/setup",
    ({ desk }) => ok({ needed: pendingSetups.has(desk), business_name: orgOf(desk).settings.business_name }),
    true,
  ),
  route(
    "POST",
    "/setup",
    ({ desk, body }) => {
      const pending = pendingSetups.get(desk);
      if (!pending) return problem(409, "setup_done", "there is a user already: log in");
      if (body.code !== pending.code) return problem(403, "wrong_setup_code", "the setup code is wrong");
      if (String(body.password).includes("password"))
        return problem(
          422,
          "invalid_body",
          "is one of the first that are guessed, a few words in a row are better",
          "/password",
        );
      desk.me = { ...desk.me, name: String(body.name), email: String(body.email) };
      desk.loggedIn = true;
      const { business_name, time_zone, country } = body;
      Object.assign(orgOf(desk).settings, { business_name, time_zone, country });
      pendingSetups.delete(desk);
      return noContent;
    },
    true,
  ),
];
