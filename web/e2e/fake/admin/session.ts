/** Fake login and session endpoints. */
import { noContent, ok, problem, route } from "./route-helpers.ts";

export const SESSION_ROUTES = [
  route(
    "POST",
    "/session",
    ({ db, body }) => {
      if (body.email !== db.me.email || body.password !== db.password) {
        return problem("wrong_credentials");
      }
      if (db.code !== null && body.code === undefined) {
        return problem("code_required");
      }
      if (db.code !== null && body.code !== db.code) {
        return problem("wrong_code");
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
      return problem("wrong_password");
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
