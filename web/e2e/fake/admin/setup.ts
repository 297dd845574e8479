/** Fake first-run setup endpoints. */
import type { Desk } from "./desk.ts";
import { officeOf } from "./office.ts";
import { nothing, ok, problem, route } from "./route.ts";

interface Beginning {
  code: string;
}

const beginnings = new WeakMap<Desk, Beginning>();

/** Simulates a new installation with no accounts and the given setup code. */
export function nobodyYet(desk: Desk, code: string): void {
  desk.loggedIn = false;
  beginnings.set(desk, { code });
  officeOf(desk).settings.business_name = "Deskbell";
}

export const SETUP = [
  route(
    "GET",
    "/setup",
    ({ desk }) => ok({ needed: beginnings.has(desk), business_name: officeOf(desk).settings.business_name }),
    true,
  ),
  route(
    "POST",
    "/setup",
    ({ desk, body }) => {
      const beginning = beginnings.get(desk);
      if (!beginning) return problem(409, "setup_done", "there is a user already: log in");
      if (body.code !== beginning.code) return problem(403, "wrong_setup_code", "the setup code is wrong");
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
      Object.assign(officeOf(desk).settings, { business_name, time_zone, country });
      beginnings.delete(desk);
      return nothing;
    },
    true,
  ),
];
