/** Fake login and session endpoints. */
import { noContent, ok, problem, route } from "./route-helpers.ts";

export const SESSION_ROUTES = [
  route(
    "POST",
    "/session",
    ({ desk, body }) => {
      if (body.email !== desk.me.email || body.password !== desk.password)
        return problem(401, "wrong_credentials", "incorrect email or password");
      if (desk.code !== null && body.code === undefined)
        return problem(401, "code_required", "this account needs a code");
      if (desk.code !== null && body.code !== desk.code)
        return problem(401, "wrong_code", "the code is wrong, or was used before");
      desk.loggedIn = true;
      return noContent;
    },
    true,
  ),
  route("DELETE", "/session", ({ desk }) => {
    desk.loggedIn = false;
    desk.live.closeAll(4401);
    return noContent;
  }),
  route("POST", "/session/confirm", ({ desk, body }) => {
    if (body.password !== desk.password)
      return problem(422, "invalid_body", "is not your password", "/password");
    desk.recentlyAuthenticated = true;
    return noContent;
  }),
  route("GET", "/me", ({ desk }) => ok(desk.me)),
  route("PUT", "/me/availability", ({ desk, body }) => {
    desk.me = { ...desk.me, away_until: (body.away_until as string | null) ?? null };
    desk.live.broadcastPresence();
    return ok(desk.me);
  }),
];
