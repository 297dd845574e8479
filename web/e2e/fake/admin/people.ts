/** Fake team, invitation, profile, and passkey endpoints. */
import { randomBytes, randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import { ago } from "./desk.ts";
import { noticesOf } from "./notices.ts";
import { officeOf } from "./office.ts";
import { type Call, created, nothing, ok, problem, route } from "./route.ts";

const PASSWORD_MIN = 8;
const absent = () => problem(403, "confirm_first", "log in again, or confirm with your password");
const gone = () => problem(404, "invitation_not_found", "there is no such invitation");
const urlOf = ({ origin }: Call, token: string) => `${origin}/invite#${token}`;

function invitationOf({ desk, body }: Call) {
  return officeOf(desk).invitations.find(({ token }) => token === body.token);
}

const TEAM = [
  route("GET", "/users", ({ desk }) => ok<Schemas["Users"]>({ users: officeOf(desk).members })),
  route("GET", "/users/{id}/access", ({ desk }) => ok(officeOf(desk).access)),
  route("PATCH", "/users/{id}", ({ desk, params, body }) => {
    const office = officeOf(desk);
    const member = office.members.find(({ id }) => id === params.id);
    if (!member) return problem(404, "user_not_found", "there is no such user");
    const { stop_texts, ...change } = body;
    const next = { ...member, ...change } as typeof member;
    const theirs = noticesOf(desk).recipients.find(({ user_id }) => user_id === member.id);
    if (stop_texts && theirs) theirs.verified = false;
    if (!next.name.trim()) return problem(422, "invalid_body", "must have 1 to 100 characters", "/name");
    const all = office.members.map((one) => (one.id === next.id ? next : one));
    if (!all.some(({ role, active }) => role === "admin" && active))
      return problem(409, "last_admin", "somebody has to stay an administrator");
    if (next.id === desk.me.id) desk.me = { ...desk.me, name: next.name, role: next.role };
    office.others = all.slice(1);
    return ok(next);
  }),
  route("POST", "/users/{id}/reset", (call) => {
    const office = officeOf(call.desk);
    const member = office.members.find(({ id }) => id === call.params.id);
    if (!member) return problem(404, "user_not_found", "there is no such user");
    const { token, expires_at } = office.invite(member, "reset");
    return created<Schemas["ResetLink"]>({ url: urlOf(call, token), expires_at });
  }),
];

const INVITATIONS = [
  route("GET", "/invitations", ({ desk }) => {
    const waiting = officeOf(desk).invitations.filter(({ purpose }) => purpose === "invitation");
    return ok<Schemas["Invitations"]>({
      invitations: waiting.map(({ token: _token, purpose: _purpose, ...rest }) => rest),
    });
  }),
  route("POST", "/invitations", (call) => {
    const { desk, body } = call;
    if (!desk.present) return absent();
    const office = officeOf(desk);
    if (office.members.some(({ email }) => email === body.email))
      return problem(409, "email_taken", "belongs to another user", "/email");
    const person = body as unknown as Parameters<typeof office.invite>[0];
    const { id, token, expires_at } = office.invite(person);
    return created<Schemas["InvitationLink"]>({ id, url: urlOf(call, token), expires_at });
  }),
  route("DELETE", "/invitations/{id}", ({ desk, params }) => {
    const office = officeOf(desk);
    if (!office.invitations.some(({ id }) => id === params.id)) return gone();
    office.invitations = office.invitations.filter(({ id }) => id !== params.id);
    return nothing;
  }),
  route(
    "POST",
    "/invitations/show",
    (call) => {
      const invitation = invitationOf(call);
      if (!invitation) return gone();
      const { email, name, purpose } = invitation;
      return ok<Schemas["InvitationShown"]>({
        email,
        name,
        purpose,
        business_name: officeOf(call.desk).site.business_name,
      });
    },
    true,
  ),
  route(
    "POST",
    "/invitations/accept",
    (call) => {
      const invitation = invitationOf(call);
      if (!invitation) return gone();
      const { desk, body } = call;
      if (String(body.password).length < PASSWORD_MIN)
        return problem(422, "invalid_body", "must have at least 8 characters", "/password");
      const { email, role } = invitation;
      const name = typeof body.name === "string" ? body.name : invitation.name;
      desk.me = { ...desk.me, email, role, name };
      desk.password = String(body.password);
      desk.loggedIn = true;
      const office = officeOf(desk);
      office.invitations = office.invitations.filter((one) => one !== invitation);
      return nothing;
    },
    true,
  ),
];

const PROFILE = [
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
    return nothing;
  }),
  route("GET", "/me/sessions", ({ desk }) => ok<Schemas["Sessions"]>({ sessions: officeOf(desk).sessions })),
  route("DELETE", "/me/sessions", ({ desk }) => {
    desk.loggedIn = false;
    desk.live.closeAll(4401);
    return nothing;
  }),
  route("DELETE", "/me/sessions/{id}", ({ desk, params }) => {
    const office = officeOf(desk);
    office.sessions = office.sessions.filter(({ id }) => id !== params.id);
    return nothing;
  }),
  route("POST", "/me/totp", ({ desk }) => {
    const { totpSecret: secret } = officeOf(desk);
    const account = encodeURIComponent(`Deskbell:${desk.me.email}`);
    return ok<Schemas["TotpSecret"]>({
      secret,
      otpauth_url: `otpauth://totp/${account}?secret=${secret}&issuer=Deskbell`,
    });
  }),
  route("POST", "/me/totp/confirm", ({ desk, body }) => {
    if (body.code !== officeOf(desk).totpCode)
      return problem(422, "invalid_body", "is not the code that the app shows now", "/code");
    desk.me = { ...desk.me, totp: true };
    const codes = Array.from({ length: 10 }, () =>
      randomBytes(5)
        .toString("hex")
        .replace(/^(.{5})/, "$1-"),
    );
    return ok<Schemas["RecoveryCodes"]>({ recovery_codes: codes });
  }),
  route("DELETE", "/me/totp", ({ desk, body }) => {
    if (body.password !== desk.password)
      return problem(422, "invalid_body", "is not your password", "/password");
    desk.me = { ...desk.me, totp: false };
    return nothing;
  }),
];

const PASSKEYS = [
  route("GET", "/me/passkeys", ({ desk }) => {
    const passkeys = officeOf(desk).passkeys.map(({ credential: _credential, ...rest }) => rest);
    return ok<Schemas["PasskeyList"]>({ passkeys });
  }),
  route("POST", "/me/passkeys/begin", ({ desk, body }) => {
    if (body.password !== desk.password)
      return problem(422, "invalid_body", "is not your password", "/password");
    const user = { id: Buffer.from(desk.me.id).toString("base64url"), name: desk.me.email };
    return ok({
      challenge_id: randomUUID(),
      options: {
        rp: { id: "localhost", name: "Deskbell" },
        user: { ...user, displayName: desk.me.name },
        challenge: randomBytes(32).toString("base64url"),
        pubKeyCredParams: [{ type: "public-key", alg: -7 }],
        excludeCredentials: officeOf(desk).passkeys.map(({ credential: id }) => ({
          type: "public-key",
          id,
        })),
        authenticatorSelection: { residentKey: "required", userVerification: "required" },
      },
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
    officeOf(desk).passkeys.push(passkey);
    return created({ ...passkey, credential: undefined });
  }),
  route("DELETE", "/me/passkeys/{id}", ({ desk, params }) => {
    const office = officeOf(desk);
    office.passkeys = office.passkeys.filter(({ id }) => id !== params.id);
    return nothing;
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
        },
      }),
    true,
  ),
  route(
    "POST",
    "/session/passkey",
    ({ desk, body }) => {
      const { id, response } = body.credential as { id: string; response: { signature?: string } };
      const passkey = officeOf(desk).passkeys.find(({ credential }) => credential === id);
      if (!passkey || !response.signature)
        return problem(401, "wrong_passkey", "this passkey opens nothing here");
      passkey.last_used_at = ago(0);
      desk.loggedIn = true;
      return nothing;
    },
    true,
  ),
];

export const PEOPLE = [...TEAM, ...INVITATIONS, ...PROFILE, ...PASSKEYS];
