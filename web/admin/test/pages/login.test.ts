import { expect } from "vitest";
import { orgOf } from "../../../e2e/fake/admin/organization-state.ts";
import { problem } from "../../../e2e/fake/admin/route-helpers.ts";
import { open, test } from "./harness.tsx";
import {
  expectFieldError,
  expectNoText,
  expectText,
  field,
  fill,
  find,
  press,
  pressEnter,
} from "./user-actions.ts";

const SAM = { name: "Sam Rivers", email: "sam@harbor.example", role: "agent" } as const;

test.beforeEach(({ db }) => {
  db.loggedIn = false;
});

test("logging in requires a password", async ({ db }) => {
  await open("/login");
  await fill("Email", db.me.email);
  await pressEnter();
  await expectFieldError("Password", "Enter your password.");
  expect(await field("Password")).toHaveFocus();
});

test("reset link asks only for a password, then logs in", async ({ db }) => {
  const path = await open(`/invite#${orgOf(db).invite(SAM, "reset").token}`);
  await find("heading", "Set a new password");
  await expectNoText("Your name");
  await fill("Password", "another long one");
  await press("Set password and log in");
  await expect.poll(path).toBe("/inbox");
  expect(db.me.name).toBe(SAM.name);
});

test("short or weak password shows a field error", async ({ server, db }) => {
  await open(`/invite#${orgOf(db).invite(SAM).token}`);
  await fill("Password", "short");
  await press(/^Join/);
  await expectFieldError("Password", /Use 8 characters or more/);
  await fill("Password", "long enough");
  server.rejections.push(problem("common_password"));
  await press(/^Join/);
  await expectFieldError("Password", /Must be harder to guess/);
});

test.for([
  ["invitation_used", "This link has already been used"],
  ["invitation_expired", "This link has expired"],
])("%s has its own explanation", async ([code, title], { server }) => {
  server.stubs.set("POST /api/v1/invitations/show", { status: 410, body: { code } });
  await open("/invite#old");
  await find("heading", title);
  await expectText("Ask the sender for a new link.");
});

test("shows an error if the invitation is revoked while its form is open", async ({ db }) => {
  await open(`/invite#${orgOf(db).invite(SAM).token}`);
  await fill("Password", "long enough");
  orgOf(db).invitations = [];
  await press(/^Join/);
  expect(await find("heading", "This link isn't valid")).toBeVisible();
});

test("a forgotten password is reset by email, if email is connected", async ({ server }) => {
  const setup = { needed: false, business_name: "Harbor", can_email_resets: true };
  server.stubs.set("GET /api/v1/setup", { status: 200, body: setup });
  server.stubs.set("POST /api/v1/password-resets", { status: 202 });
  await open("/login");
  (await find("link", "Forgot password?")).click();
  await find("heading", "Forgot your password?");
  await fill("Email", SAM.email);
  await press("Send link");
  expect(await find("heading", "Check your email")).toBeVisible();
});

test("an expired emailed link offers a new one", async ({ server }) => {
  server.stubs.set("POST /api/v1/password-resets/finish", {
    status: 410,
    body: { code: "invitation_expired" },
  });
  await open("/reset-password#old");
  await fill("New password", "another long one");
  await press("Set password");
  expect(await find("link", "Get a new link")).toBeVisible();
});
