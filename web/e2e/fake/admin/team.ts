/** Fake team, invitation, profile, and passkey endpoints. */
import { randomBytes, randomUUID } from "node:crypto";
import { ago } from "./db.ts";
import { noticesOf } from "./notice-state.ts";
import { orgOf } from "./organization-state.ts";
import { created, type FakeRequest, noContent, ok, problem, route } from "./route-helpers.ts";

const PASSWORD_MIN = 8;
const reauthRequired = () => problem("confirm_first");
const invitationNotFound = () => problem("invitation_not_found");
const invitationUrl = ({ origin }: FakeRequest, token: string) => `${origin}/invite#${token}`;

function findInvitation({ db, body }: FakeRequest) {
  return orgOf(db).invitations.find(({ token }) => token === body.token);
}

const USER_ROUTES = [
  route("GET", "/users", ({ db }) => ok({ users: orgOf(db).members })),
  route("GET", "/users/{id}/access", ({ db }) => ok(orgOf(db).access)),
  route("PATCH", "/users/{id}", ({ db, params, body }) => {
    const org = orgOf(db);
    const member = org.members.find(({ id }) => id === params.id);
    if (!member) {
      return problem("user_not_found");
    }
    const { stop_texts, ...change } = body;
    const next = { ...member, ...change } as typeof member;
    const recipient = noticesOf(db).recipients.find(({ user_id }) => user_id === member.id);
    if (stop_texts && recipient) {
      recipient.verified = false;
    }
    if (!next.name.trim()) {
      return problem("empty_name");
    }
    const all = org.members.map((item) => (item.id === next.id ? next : item));
    if (!all.some(({ role, active }) => role === "admin" && active)) {
      return problem("last_admin");
    }
    if (next.id === db.me.id) {
      db.me = { ...db.me, name: next.name, role: next.role };
    }
    org.teammates = all.slice(1);
    return ok(next);
  }),
  route("POST", "/users/{id}/reset", (request) => {
    const org = orgOf(request.db);
    const member = org.members.find(({ id }) => id === request.params.id);
    if (!member) {
      return problem("user_not_found");
    }
    const { token, expires_at } = org.invite(member, "reset");
    return created({ url: invitationUrl(request, token), expires_at });
  }),
];

const INVITATION_ROUTES = [
  route("GET", "/invitations", ({ db }) => {
    const pending = orgOf(db).invitations.filter(({ purpose }) => purpose === "invitation");
    return ok({
      invitations: pending.map(({ token: _token, purpose: _purpose, ...rest }) => ({
        ...rest,
        recipient_id: noticesOf(db).recipients.find(({ email }) => email === rest.email)?.id ?? null,
      })),
    });
  }),
  route("POST", "/invitations", (request) => {
    const { db, body } = request;
    if (!db.recentlyAuthenticated) {
      return reauthRequired();
    }
    const org = orgOf(db);
    if (org.members.some(({ email }) => email === body.email)) {
      return problem("email_taken");
    }
    const person = body as unknown as Parameters<typeof org.invite>[0];
    const { id, token, expires_at } = org.invite(person);
    return created({ id, url: invitationUrl(request, token), expires_at });
  }),
  route("DELETE", "/invitations/{id}", ({ db, params }) => {
    const org = orgOf(db);
    if (!org.invitations.some(({ id }) => id === params.id)) {
      return invitationNotFound();
    }
    org.invitations = org.invitations.filter(({ id }) => id !== params.id);
    return noContent;
  }),
  route(
    "POST",
    "/invitations/show",
    (request) => {
      const invitation = findInvitation(request);
      if (!invitation) {
        return invitationNotFound();
      }
      const { email, name, purpose } = invitation;
      return ok({
        email,
        name,
        purpose,
        business_name: orgOf(request.db).site.business_name,
      });
    },
    true,
  ),
  route(
    "POST",
    "/invitations/accept",
    (request) => {
      const invitation = findInvitation(request);
      if (!invitation) {
        return invitationNotFound();
      }
      const { db, body } = request;
      if (String(body.password).length < PASSWORD_MIN) {
        return problem("short_password");
      }
      const { email, role } = invitation;
      const name = typeof body.name === "string" ? body.name : invitation.name;
      db.me = { ...db.me, email, role, name };
      db.password = String(body.password);
      db.loggedIn = true;
      const org = orgOf(db);
      org.invitations = org.invitations.filter((item) => item !== invitation);
      return noContent;
    },
    true,
  ),
];

const PROFILE_ROUTES = [
  route("PUT", "/me", ({ db, body }) => {
    const name = String(body.name).trim();
    if (!name) {
      return problem("empty_name");
    }
    db.me = { ...db.me, name };
    return ok(db.me);
  }),
  route("PUT", "/me/password", ({ db, body }) => {
    if (body.current !== db.password) {
      return problem("wrong_current_password");
    }
    db.password = String(body.new);
    db.loggedIn = false;
    return noContent;
  }),
  route("GET", "/me/sessions", ({ db }) => ok({ sessions: orgOf(db).sessions })),
  route("DELETE", "/me/sessions", ({ db }) => {
    db.loggedIn = false;
    db.live.closeAll(4401);
    return noContent;
  }),
  route("DELETE", "/me/sessions/{id}", ({ db, params }) => {
    const org = orgOf(db);
    org.sessions = org.sessions.filter(({ id }) => id !== params.id);
    return noContent;
  }),
  route("POST", "/me/totp", ({ db }) => {
    const { totpSecret: secret } = orgOf(db);
    const account = encodeURIComponent(`Deskbell:${db.me.email}`);
    return ok({
      secret,
      otpauth_url: `otpauth://totp/${account}?secret=${secret}&issuer=Deskbell`,
    });
  }),
  route("POST", "/me/totp/confirm", ({ db, body }) => {
    if (body.code !== orgOf(db).totpCode) {
      return problem("wrong_enrollment_code");
    }
    db.me = { ...db.me, totp: true };
    const codes = Array.from({ length: 10 }, () =>
      randomBytes(5)
        .toString("hex")
        .replace(/^(.{5})/, "$1-"),
    );
    return ok({ recovery_codes: codes });
  }),
  route("DELETE", "/me/totp", ({ db, body }) => {
    if (body.password !== db.password) {
      return problem("wrong_password");
    }
    db.me = { ...db.me, totp: false };
    return noContent;
  }),
];

const PASSKEY_ROUTES = [
  route("GET", "/me/passkeys", ({ db }) => {
    const passkeys = orgOf(db).passkeys.map(({ credential: _credential, ...rest }) => rest);
    return ok({ passkeys });
  }),
  route("POST", "/me/passkeys/begin", ({ db, body }) => {
    if (body.password !== db.password) {
      return problem("wrong_password");
    }
    const user = { id: Buffer.from(db.me.id).toString("base64url"), name: db.me.email };
    return ok({
      challenge_id: randomUUID(),
      // Free-form objects are generated as `Record<string, never>`, so this needs a cast.
      options: {
        rp: { id: "localhost", name: "Deskbell" },
        user: { ...user, displayName: db.me.name },
        challenge: randomBytes(32).toString("base64url"),
        pubKeyCredParams: [{ type: "public-key", alg: -7 }],
        excludeCredentials: orgOf(db).passkeys.map(({ credential: id }) => ({
          type: "public-key",
          id,
        })),
        authenticatorSelection: { residentKey: "required", userVerification: "required" },
      } as never,
    });
  }),
  route("POST", "/me/passkeys", ({ db, body }) => {
    const { id: credential } = body.credential as { id: string };
    const passkey = {
      id: randomUUID(),
      name: String(body.name),
      credential,
      created_at: ago(0),
      last_used_at: null,
    };
    orgOf(db).passkeys.push(passkey);
    return created({ ...passkey, credential: undefined });
  }),
  route("DELETE", "/me/passkeys/{id}", ({ db, params }) => {
    const org = orgOf(db);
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
    ({ db, body }) => {
      const { id, response } = body.credential as { id: string; response: { signature?: string } };
      const passkey = orgOf(db).passkeys.find(({ credential }) => credential === id);
      if (!passkey || !response.signature) {
        return problem("wrong_passkey");
      }
      passkey.last_used_at = ago(0);
      db.loggedIn = true;
      return noContent;
    },
    true,
  ),
];

export const TEAM_ROUTES = [...USER_ROUTES, ...INVITATION_ROUTES, ...PROFILE_ROUTES, ...PASSKEY_ROUTES];
