/** Fake team, invitation, profile, and passkey endpoints. */
import { randomBytes, randomUUID } from "node:crypto";
import { ago } from "./chat-state.ts";
import { noticesOf } from "./notice-state.ts";
import { orgOf } from "./organization-state.ts";
import { created, type FakeRequest, noContent, ok, problem, route } from "./route-helpers.ts";

const PASSWORD_MIN = 8;
const reauthRequired = () => problem(403, "confirm_first", "log in again, or confirm with your password");
const invitationNotFound = () => problem(404, "invitation_not_found", "there is no such invitation");
const invitationUrl = ({ origin }: FakeRequest, token: string) => `${origin}/invite#${token}`;

function findInvitation({ desk, body }: FakeRequest) {
  return orgOf(desk).invitations.find(({ token }) => token === body.token);
}

const USER_ROUTES = [
  route("GET", "/users", ({ desk }) => ok({ users: orgOf(desk).members })),
  route("GET", "/users/{id}/access", ({ desk }) => ok(orgOf(desk).access)),
  route("PATCH", "/users/{id}", ({ desk, params, body }) => {
    const org = orgOf(desk);
    const member = org.members.find(({ id }) => id === params.id);
    if (!member) return problem(404, "user_not_found", "there is no such user");
    const { stop_texts, ...change } = body;
    const next = { ...member, ...change } as typeof member;
    const recipient = noticesOf(desk).recipients.find(({ user_id }) => user_id === member.id);
    if (stop_texts && recipient) recipient.verified = false;
    if (!next.name.trim()) return problem(422, "invalid_body", "must have 1 to 100 characters", "/name");
    const all = org.members.map((item) => (item.id === next.id ? next : item));
    if (!all.some(({ role, active }) => role === "admin" && active))
      return problem(409, "last_admin", "somebody has to stay an administrator");
    if (next.id === desk.me.id) desk.me = { ...desk.me, name: next.name, role: next.role };
    org.teammates = all.slice(1);
    return ok(next);
  }),
  route("POST", "/users/{id}/reset", (request) => {
    const org = orgOf(request.desk);
    const member = org.members.find(({ id }) => id === request.params.id);
    if (!member) return problem(404, "user_not_found", "there is no such user");
    const { token, expires_at } = org.invite(member, "reset");
    return created({ url: invitationUrl(request, token), expires_at });
  }),
];

const INVITATION_ROUTES = [
  route("GET", "/invitations", ({ desk }) => {
    const pending = orgOf(desk).invitations.filter(({ purpose }) => purpose === "invitation");
    return ok({
      invitations: pending.map(({ token: _token, purpose: _purpose, ...rest }) => rest),
    });
  }),
  route("POST", "/invitations", (request) => {
    const { desk, body } = request;
    if (!desk.recentlyAuthenticated) return reauthRequired();
    const org = orgOf(desk);
    if (org.members.some(({ email }) => email === body.email))
      return problem(409, "email_taken", "belongs to another user", "/email");
    const person = body as unknown as Parameters<typeof org.invite>[0];
    const { id, token, expires_at } = org.invite(person);
    return created({ id, url: invitationUrl(request, token), expires_at });
  }),
  route("DELETE", "/invitations/{id}", ({ desk, params }) => {
    const org = orgOf(desk);
    if (!org.invitations.some(({ id }) => id === params.id)) return invitationNotFound();
    org.invitations = org.invitations.filter(({ id }) => id !== params.id);
    return noContent;
  }),
  route(
    "POST",
    "/invitations/show",
    (request) => {
      const invitation = findInvitation(request);
      if (!invitation) return invitationNotFound();
      const { email, name, purpose } = invitation;
      return ok({
        email,
        name,
        purpose,
        business_name: orgOf(request.desk).site.business_name,
      });
    },
    true,
  ),
  route(
    "POST",
    "/invitations/accept",
    (request) => {
      const invitation = findInvitation(request);
      if (!invitation) return invitationNotFound();
      const { desk, body } = request;
      if (String(body.password).length < PASSWORD_MIN)
        return problem(422, "invalid_body", "must have at least 8 characters", "/password");
      const { email, role } = invitation;
      const name = typeof body.name === "string" ? body.name : invitation.name;
      desk.me = { ...desk.me, email, role, name };
      desk.password = String(body.password);
      desk.loggedIn = true;
      const org = orgOf(desk);
      org.invitations = org.invitations.filter((item) => item !== invitation);
      return noContent;
    },
    true,
  ),
];

const PROFILE_ROUTES = [
  route("PUT", "/me", ({ desk, body }) => {
    const name = String(body.name).trim();
    if (!name) return problem(422, "invalid_body", "must have 1 to 100 characters", "/name");
    desk.me = { ...desk.me, name };
    return ok(desk.me);
  }),
  route("PUT", "/me/password", ({ desk, body }) => {
    if (body.current !== desk.password)
      return problem(422, "invalid_body", "is not your password", "/current");
    desk.password = String(body.new);
    desk.loggedIn = false;
    return noContent;
  }),
  route("GET", "/me/sessions", ({ desk }) => ok({ sessions: orgOf(desk).sessions })),
  route("DELETE", "/me/sessions", ({ desk }) => {
    desk.loggedIn = false;
    desk.live.closeAll(4401);
    return noContent;
  }),
  route("DELETE", "/me/sessions/{id}", ({ desk, params }) => {
    const org = orgOf(desk);
    org.sessions = org.sessions.filter(({ id }) => id !== params.id);
    return noContent;
  }),
  route("POST", "/me/totp", ({ desk }) => {
    const { totpSecret: secret } = orgOf(desk);
    const account = encodeURIComponent(`Deskbell:${desk.me.email}`);
    return ok({
      secret,
      otpauth_url: `otpauth://totp/${account}?secret=${secret}&issuer=Deskbell`,
    });
  }),
  route("POST", "/me/totp/confirm", ({ desk, body }) => {
    if (body.code !== orgOf(desk).totpCode)
      return problem(422, "invalid_body", "is not the code that the app shows now", "/code");
    desk.me = { ...desk.me, totp: true };
    const codes = Array.from({ length: 10 }, () =>
      randomBytes(5)
        .toString("hex")
        .replace(/^(.{5})/, "$1-"),
    );
    return ok({ recovery_codes: codes });
  }),
  route("DELETE", "/me/totp", ({ desk, body }) => {
    if (body.password !== desk.password)
      return problem(422, "invalid_body", "is not your password", "/password");
    desk.me = { ...desk.me, totp: false };
    return noContent;
  }),
];

const PASSKEY_ROUTES = [
  route("GET", "/me/passkeys", ({ desk }) => {
    const passkeys = orgOf(desk).passkeys.map(({ credential: _credential, ...rest }) => rest);
    return ok({ passkeys });
  }),
  route("POST", "/me/passkeys/begin", ({ desk, body }) => {
    if (body.password !== desk.password)
      return problem(422, "invalid_body", "is not your password", "/password");
    const user = { id: Buffer.from(desk.me.id).toString("base64url"), name: desk.me.email };
    return ok({
      challenge_id: randomUUID(),
      // Free-form objects are generated as `Record<string, never>`, so this needs a cast.
      options: {
        rp: { id: "localhost", name: "Deskbell" },
        user: { ...user, displayName: desk.me.name },
        challenge: randomBytes(32).toString("base64url"),
        pubKeyCredParams: [{ type: "public-key", alg: -7 }],
        excludeCredentials: orgOf(desk).passkeys.map(({ credential: id }) => ({
          type: "public-key",
          id,
        })),
        authenticatorSelection: { residentKey: "required", userVerification: "required" },
      } as never,
    });
  }),
  route("POST", "/me/passkeys", ({ desk, body }) => {
    const { id: credential } = body.credential as { id: string };
    const passkey = {
      id: randomUUID(),
      name: String(body.name),
      credential,
      created_at: ago(0),
      last_used_at: null,
    };
    orgOf(desk).passkeys.push(passkey);
    return created({ ...passkey, credential: undefined });
  }),
  route("DELETE", "/me/passkeys/{id}", ({ desk, params }) => {
    const org = orgOf(desk);
    org.passkeys = org.passkeys.filter(({ id }) => id !== params.id);
    return noContent;
  }),
  route(
    "POST",
    "/session/passkey/begin",
    () =>
      ok({
        challenge_id: randomUUID(),
        options: {
          rpId: "localhost",
          challenge: randomBytes(32).toString("base64url"),
          allowCredentials: [],
          userVerification: "required",
        } as never,
      }),
    true,
  ),
  route(
    "POST",
    "/session/passkey",
    ({ desk, body }) => {
      const { id, response } = body.credential as { id: string; response: { signature?: string } };
      const passkey = orgOf(desk).passkeys.find(({ credential }) => credential === id);
      if (!passkey || !response.signature)
        return problem(401, "wrong_passkey", "this passkey opens nothing here");
      passkey.last_used_at = ago(0);
      desk.loggedIn = true;
      return noContent;
    },
    true,
  ),
];

export const TEAM_ROUTES = [...USER_ROUTES, ...INVITATION_ROUTES, ...PROFILE_ROUTES, ...PASSKEY_ROUTES];
