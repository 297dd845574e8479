/** First-run setup, from the link in the server log to Live Chat. */
import type { Page } from "@playwright/test";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { check, orgOf } from "../fake/admin/organization-state.ts";
import { problem } from "../fake/admin/route-helpers.ts";
import { requireSetup } from "../fake/admin/setup.ts";
import { expect, test } from "./fixtures.ts";
import { expectAccessibleEverywhere } from "./page-helpers.ts";

const CODE = "q7Xk-2mVb";

async function fillAccount(page: Page, password = "four words in a row"): Promise<void> {
  await page.getByLabel("Business name").fill("Harbor Plumbing");
  await page.getByLabel("Your name").fill("Dana Whitfield");
  await page.getByLabel("Email").fill("dana@harbor.example");
  await page.getByLabel("Password", { exact: true }).fill(password);
}

async function acceptHours(page: Page): Promise<void> {
  await expect(page.getByRole("heading", { name: "When are you open?" })).toBeVisible();
  await page.getByRole("button", { name: "Continue" }).click();
}

async function continueFromTwilio(page: Page): Promise<void> {
  await expect(page.getByText("Twilio is connected and ready.")).toBeVisible();
  await page.getByRole("button", { name: "Continue" }).click();
}

test.use({ timezoneId: "America/Denver" });

test("setup completes the account, phone, Twilio, test, and website steps", { tag: "@quick" }, async ({
  page,
  server,
  db,
}) => {
  test.slow();
  requireSetup(db, CODE);
  orgOf(db).chatUrl = "http://localhost:8080";
  const notices = noticesOf(db);
  await page.goto(`${server.url}/setup#${CODE}`);
  await expect(page.getByRole("heading", { name: "Welcome to Deskbell" })).toBeVisible();
  await expect(page.getByLabel("Setup code")).toHaveCount(0);
  await page.getByRole("button", { name: "Continue" }).click();
  for (const message of ["Enter your business name.", "Enter your name.", "Enter a valid email address"]) {
    await expect(page.getByText(message)).toBeVisible();
  }
  await expect(page.getByLabel("Business name")).toBeFocused();
  await expectAccessibleEverywhere(page);
  await fillAccount(page, "password1");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByText("Must be harder to guess; try a few unrelated words.")).toBeVisible();
  await page.getByLabel("Password", { exact: true }).fill("four words in a row");
  await page.getByRole("button", { name: "Continue" }).click();

  await expect(page.getByRole("heading", { name: "Where should we text you?" })).toBeVisible();
  await expect(page).toHaveURL(`${server.url}/setup?step=phone`);
  expect(orgOf(db).settings).toMatchObject({
    business_name: "Harbor Plumbing",
    time_zone: "America/Denver",
    country: "US",
  });
  await page.getByLabel("Your mobile number").fill("415 555 2671");
  await expect(page.getByText("(415) 555-2671 · United States")).toBeVisible();
  await page.getByLabel("Emergency phone number").fill("(415) 555-0100");
  await expectAccessibleEverywhere(page);
  await page.getByRole("button", { name: "Continue" }).click();
  await acceptHours(page);
  await expect(page.getByText("Twilio is connected and ready.")).toBeVisible();
  expect(orgOf(db).site.emergency_phone).toBe("(415) 555-0100");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "Test your notifications" })).toBeVisible();
  await expect(page.getByText("Links in texts work on this computer only.")).toBeVisible();
  expect(notices.recipients).toMatchObject([{ name: "Dana Whitfield", role: "owner", verified: true }]);

  await expectAccessibleEverywhere(page);
  await page.getByRole("button", { name: "Send a test to (415) 555-2671" }).click();
  await expect(page.getByRole("region", { name: "Dana Whitfield" })).toContainText("Queued");
  notices.advanceTest("Dana Whitfield", "delivered");
  await expect(page.getByText("Delivered at")).toBeVisible();
  await expectAccessibleEverywhere(page);
  await page.getByRole("button", { name: "Continue" }).click();

  await expect(page.getByRole("heading", { name: "Add chat to your website" })).toBeVisible();
  await expect(page.getByText("This snippet works on this computer only.")).toBeVisible();
  await expect(page.getByText("<script").first()).toBeVisible();
  await expectAccessibleEverywhere(page);
  await expect(page.getByRole("link", { name: "install Deskbell on your phone" })).toHaveAttribute(
    "href",
    "/phone",
  );
  await page.getByRole("button", { name: "Go to Live Chat" }).click();
  await expect(page).toHaveURL(/\/inbox$/);
});

test("server with no accounts redirects to setup", async ({ page, server, db }) => {
  requireSetup(db, CODE);
  await page.goto(server.url);
  await expect(page).toHaveURL(`${server.url}/setup`);
  await fillAccount(page);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByText("Enter the setup code to confirm this is your server.")).toBeVisible();
  await page.getByLabel("Setup code").fill("wrong");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByText("That code isn't valid.")).toBeVisible();
  await expectAccessibleEverywhere(page);
  await page.getByLabel("Setup code").fill(`${server.url}/setup#${CODE}`);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "Where should we text you?" })).toBeVisible();
});

test("stale setup code can be corrected in the form", async ({ page, server, db }) => {
  requireSetup(db, CODE);
  await page.goto(`${server.url}/setup#stale`);
  await fillAccount(page);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByLabel("Setup code")).toHaveAttribute("aria-invalid", "true");
  await page.getByLabel("Setup code").fill(CODE);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByLabel("Your mobile number")).toBeFocused();
});

test("setup link works when the setup page is already open", async ({ page, server, db }) => {
  requireSetup(db, CODE);
  await page.goto(server.url);
  await expect(page.getByLabel("Setup code")).toBeVisible();
  await fillAccount(page);
  await page.goto(`${server.url}/setup#${CODE}`);
  await expect(page.getByLabel("Setup code")).toHaveCount(0);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "Where should we text you?" })).toBeVisible();
});

test("setup resumes where it left off, and steps can be skipped", async ({ page, server, db }) => {
  const notices = noticesOf(db);
  await page.goto(`${server.url}/setup`);
  await expect(page.getByRole("heading", { name: "Where should we text you?" })).toBeVisible();
  await page.getByRole("button", { name: "Skip for now" }).click();
  await acceptHours(page);
  await continueFromTwilio(page);
  await expect(
    page.getByRole("navigation", { name: "Steps" }).getByRole("listitem").filter({ hasText: "done" }),
  ).toHaveText([/Account/, /Hours/, /Twilio/]);
  await expect(page.getByRole("heading", { name: "Add chat to your website" })).toBeVisible();
  await page.getByRole("button", { name: "Phone" }).click();
  await page.getByLabel("Your mobile number").fill("not a number");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByText("Enter the phone number without letters").first()).toBeVisible();
  await page.getByLabel("Your mobile number").fill("415 555 2671");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "When are you open?" })).toBeVisible();
  await page.goto(`${server.url}/setup`);
  await expect(page.getByRole("heading", { name: "Test your notifications" })).toBeVisible();
  notices.isDryRun = true;
  await page.getByRole("button", { name: /Send a test/ }).click();
  await expect(page.getByText("Logged only.")).toBeVisible();
  await page.getByRole("button", { name: "Change number" }).click();
  await expect(page.getByLabel("Mobile number for")).toHaveValue("+1 415 555 2671");
  await page.getByRole("button", { name: "Keep current number" }).click();
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "Add chat to your website" })).toBeVisible();
});

test("setup redirects logged-out users and agents once an account exists", async ({ page, server, db }) => {
  db.loggedIn = false;
  await page.goto(`${server.url}/setup#${CODE}`);
  await expect(page).toHaveURL(/\/login\?next=%2Fsetup/);
  db.loggedIn = true;
  db.me = { ...db.me, role: "agent" };
  await page.goto(`${server.url}/setup`);
  await expect(page).toHaveURL(/\/inbox$/);
});

test("setup links to login if someone else finished it first", async ({ page, server, db }) => {
  requireSetup(db, CODE);
  await page.goto(`${server.url}/setup#${CODE}`);
  await fillAccount(page);
  server.rejections.push(problem("setup_done"));
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("alert")).toContainText("Setup is already complete");
  await expect(page.getByRole("link", { name: "Go to the login page" })).toBeVisible();
});

test("setup works with only a keyboard", async ({ page, server, db }) => {
  requireSetup(db, CODE);
  await page.goto(`${server.url}/setup#${CODE}`);
  await page.getByLabel("Business name").focus();
  for (const text of ["Harbor Plumbing", "Dana", "dana@harbor.example"]) {
    await page.keyboard.type(text);
    await page.keyboard.press("Tab");
  }
  await page.keyboard.type("four words in a row");
  await page.keyboard.press("Enter");
  await expect(page.getByLabel("Your mobile number")).toBeFocused();
  await page.keyboard.type("415 555 2671");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "When are you open?" })).toBeVisible();
});

test("Twilio step shows what's missing and offers other channels", async ({ page, server, db }) => {
  noticesOf(db).addRecipient("Dana", "+14155552671", { user_id: db.me.id });
  const { texting } = orgOf(db);
  Object.assign(texting, { connected: false, missing_settings: ["TWILIO_ACCOUNT_SID=your-account-sid"] });
  await page.goto(`${server.url}/setup?step=twilio`);
  await expect(page.getByText("TWILIO_ACCOUNT_SID=your-account-sid")).toBeVisible();
  await expect(page.getByRole("link", { name: "Turn on push notifications" })).toBeVisible();
  await expectAccessibleEverywhere(page);

  Object.assign(texting, { connected: true, awaits_registration: true, missing_settings: [] });
  texting.checks = [
    check({
      id: "incoming_texts",
      label: "Incoming texts",
      status: "failed",
      title: "texts are discarded",
      remedy: "Select Fix webhooks in Settings > Twilio and email, or run `deskbell doctor --fix`.",
    }),
    check({
      id: "carrier_registration",
      label: "Carrier registration",
      status: "warning",
      title: "the campaign is in review",
      remedy: "Wait.",
    }),
  ];
  await page.getByRole("button", { name: "Check again" }).click();
  await expect(page.getByRole("main")).toContainText(
    /2 items need attention.*in review.*discarded.*Fix webhooks/,
  );
  await expectAccessibleEverywhere(page);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByText("Your number isn't approved yet, so no text will arrive.")).toBeVisible();
});

test("hours step keeps an existing business's settings", async ({ page, server, db }) => {
  const opening_hours = {
    time_zone: "America/Denver",
    weekly: { tuesday: [{ from: "06:00", to: "14:00" }] },
    holidays: ["2027-07-04"],
  };
  Object.assign(orgOf(db).settings, { opening_hours, quiet_hours: null });
  await page.goto(`${server.url}/setup?step=hours`);
  const night = page.getByText(/^At 2 AM/);
  await expect(night).toContainText(/even about a price question.*won't call/);
  await expectAccessibleEverywhere(page);
  await page.getByLabel("Hold routine notifications").check();
  await expect(night).toContainText("wait until 6:00");
  await page.getByLabel("Hold routine notifications").uncheck();
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "Connect Twilio" })).toBeVisible();
  expect(orgOf(db).settings).toMatchObject({ opening_hours, quiet_hours: null });
});
