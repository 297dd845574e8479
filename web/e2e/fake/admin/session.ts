/** Fake login and session endpoints. */
import { noContent, ok, problem, route } from "./route-helpers.ts";

export const SESSION_ROUTES = [
  route(
    "POST",
    "/session",
    ({ db, body }) => {
      if (body.email !== db.me.email || body.password !== db.password) {
        return problem(401, "wrong_credentials", "incorrect email or password");
      }
      if (db.code !== null && body.code === undefined) {
        return problem(401, "code_required", "this account needs a code");
      }
      if (db.code !== null && body.code !== db.code) {
        return problem(401, "wrong_code", "the code is wrong, or was used before");
      }
      db.loggedIn = true;
      return noContent;
    },
    true,
  ),
  route("DELETE", "/session", ({ db }) => {
    db.loggedIn = false;
    db.live.closeAll(4401);
    return noContent;
  }),
  route("POST", "/session/confirm", ({ db, body }) => {
    if (body.password !== db.password) {
      return problem(422, "invalid_body", "is not your password", "/password");
    }
    db.recentlyAuthenticated = true;
    return noContent;
  }),
  route("GET", "/me", ({ db }) => ok(db.me)),
  route("PUT", "/me/availability", ({ db, body }) => {
    db.me = { ...db.me, away_until: (body.away_until as string | null) ?? null };
    db.live.broadcastPresence();
    return ok(db.me);
  }),
];
