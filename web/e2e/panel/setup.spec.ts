/** The first run, from the address in the log to Live Chat. */
import type { Page } from "@playwright/test";
import { noticesOf } from "../fake/admin/notices.ts";
import { officeOf } from "../fake/admin/office.ts";
import { problem } from "../fake/admin/route.ts";
import { nobodyYet } from "../fake/admin/setup.ts";
import { expect, test } from "./fixtures.ts";
import { expectAccessibleEverywhere } from "./office.ts";

const CODE = "q7Xk-2mVb";

async function fillAccount(page: Page, password = "four words in a row"): Promise<void> {
  await page.getByLabel("Your business").fill("Harbor Plumbing");
  await page.getByLabel("Your name").fill("Dana Whitfield");
  await page.getByLabel("Email").fill("dana@harbor.example");
  await page.getByLabel("Password", { exact: true }).fill(password);
}

test.use({ timezoneId: "America/Denver" });

test("an account, a phone, a test and the website", { tag: "@quick" }, async ({ page, server, desk }) => {
  test.slow();
  nobodyYet(desk, CODE);
  officeOf(desk).chatUrl = "http://localhost:8080";
  const notices = noticesOf(desk);
  await page.goto(`${server.url}/setup#${CODE}`);
  await expect(page.getByRole("heading", { name: "Welcome to Deskbell" })).toBeVisible();
  await expect(page.getByLabel("Setup code")).toHaveCount(0);
  await page.getByRole("button", { name: "Continue" }).click();
  for (const words of ["What do your customers call you?", "Say who you are.", "Enter an address such as"])
    await expect(page.getByText(words)).toBeVisible();
  await expect(page.getByLabel("Your business")).toBeFocused();
  await expectAccessibleEverywhere(page);
  await fillAccount(page, "password1");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(
    page.getByText("Is one of the first that are guessed, a few words in a row are better."),
  ).toBeVisible();
  await page.getByLabel("Password", { exact: true }).fill("four words in a row");
  await page.getByRole("button", { name: "Continue" }).click();

  await expect(page.getByRole("heading", { name: "Which phone shall we text?" })).toBeVisible();
  await expect(page).toHaveURL(`${server.url}/setup?step=phone`);
  expect(officeOf(desk).settings).toMatchObject({
    business_name: "Harbor Plumbing",
    time_zone: "America/Denver",
    country: "US",
  });
  await page.getByLabel("Your mobile number").fill("415 555 2671");
  await expect(page.getByText("+1 415 555 2671 · United States")).toBeVisible();
  await expectAccessibleEverywhere(page);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "Does it arrive?" })).toBeVisible();
  await expect(page.getByText("The links in texts open on this computer only.")).toBeVisible();
  expect(notices.recipients).toMatchObject([{ name: "Dana Whitfield", role: "owner", verified: true }]);

  await expectAccessibleEverywhere(page);
  await page.getByRole("button", { name: "Send a test to +1 415 555 2671" }).click();
  await expect(page.getByRole("region", { name: "Dana Whitfield" })).toContainText("Waiting to go out");
  notices.testGets("Dana Whitfield", "delivered");
  await expect(page.getByText("It arrived at")).toBeVisible();
  await expectAccessibleEverywhere(page);
  await page.getByRole("button", { name: "Continue" }).click();

  await expect(page.getByRole("heading", { name: "The last step: your website" })).toBeVisible();
  await expect(page.getByText("This works on this computer only.")).toBeVisible();
  await expect(page.getByText("<script").first()).toBeVisible();
  await expectAccessibleEverywhere(page);
  await expect(page.getByRole("link", { name: "put it on your phone" })).toHaveAttribute("href", "/phone");
  await page.getByRole("button", { name: "Go to Live Chat" }).click();
  await expect(page).toHaveURL(/\/inbox$/);
});

test("whoever comes without an account to a new server is led to the first run", async ({
  page,
  server,
  desk,
}) => {
  nobodyYet(desk, CODE);
  await page.goto(server.url);
  await expect(page).toHaveURL(`${server.url}/setup`);
  await fillAccount(page);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByText("Without it anybody could take this server over.")).toBeVisible();
  await page.getByLabel("Setup code").fill("wrong");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByText("This code does not work.")).toBeVisible();
  await expectAccessibleEverywhere(page);
  await page.getByLabel("Setup code").fill(`${server.url}/setup#${CODE}`);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "Which phone shall we text?" })).toBeVisible();
});

test("a code that has gone stale can be replaced where it is refused", async ({ page, server, desk }) => {
  nobodyYet(desk, CODE);
  await page.goto(`${server.url}/setup#stale`);
  await fillAccount(page);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByLabel("Setup code")).toHaveAttribute("aria-invalid", "true");
  await page.getByLabel("Setup code").fill(CODE);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByLabel("Your mobile number")).toBeFocused();
});

test("the address in the log can be opened where the page stands already", async ({ page, server, desk }) => {
  nobodyYet(desk, CODE);
  await page.goto(server.url);
  await expect(page.getByLabel("Setup code")).toBeVisible();
  await fillAccount(page);
  await page.goto(`${server.url}/setup#${CODE}`);
  await expect(page.getByLabel("Setup code")).toHaveCount(0);
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "Which phone shall we text?" })).toBeVisible();
});

test("goes on where it was left, and steps can be left for later", async ({ page, server, desk }) => {
  const notices = noticesOf(desk);
  await page.goto(`${server.url}/setup`);
  await expect(page.getByRole("heading", { name: "Which phone shall we text?" })).toBeVisible();
  await page.getByRole("button", { name: "Later" }).click();
  await expect(page.getByRole("heading", { name: "The last step" })).toBeVisible();
  await page.getByRole("button", { name: "Phone" }).click();
  await page.getByLabel("Your mobile number").fill("not a number");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByText("Enter digits only").first()).toBeVisible();
  await page.getByLabel("Your mobile number").fill("415 555 2671");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "Does it arrive?" })).toBeVisible();
  await page.goto(`${server.url}/setup`);
  await expect(page.getByRole("heading", { name: "Does it arrive?" })).toBeVisible();
  notices.isDry = true;
  await page.getByRole("button", { name: /Send a test/ }).click();
  await expect(page.getByText("Not really sent.")).toBeVisible();
  await page.getByRole("button", { name: "Change number" }).click();
  await expect(page.getByLabel("Mobile number of")).toHaveValue("+1 415 555 2671");
  await page.getByRole("button", { name: "Keep the old one" }).click();
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "The last step" })).toBeVisible();
});

test("is over once there is an account", async ({ page, server, desk }) => {
  desk.loggedIn = false;
  await page.goto(`${server.url}/setup#${CODE}`);
  await expect(page).toHaveURL(/\/login\?next=%2Fsetup/);
  desk.loggedIn = true;
  desk.me = { ...desk.me, role: "agent" };
  await page.goto(`${server.url}/setup`);
  await expect(page).toHaveURL(/\/inbox$/);
});

test("somebody else was faster", async ({ page, server, desk }) => {
  nobodyYet(desk, CODE);
  await page.goto(`${server.url}/setup#${CODE}`);
  await fillAccount(page);
  server.refusals.push(problem(409, "setup_done", "there is a user already: log in"));
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("alert")).toContainText("There is a user already");
  await expect(page.getByRole("link", { name: "Go to the login page" })).toBeVisible();
});

test("works with a keyboard alone", async ({ page, server, desk }) => {
  nobodyYet(desk, CODE);
  await page.goto(`${server.url}/setup#${CODE}`);
  await page.getByLabel("Your business").focus();
  for (const text of ["Harbor Plumbing", "Dana", "dana@harbor.example"]) {
    await page.keyboard.type(text);
    await page.keyboard.press("Tab");
  }
  await page.keyboard.type("four words in a row");
  await page.keyboard.press("Enter");
  await expect(page.getByLabel("Your mobile number")).toBeFocused();
  await page.keyboard.type("415 555 2671");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "Does it arrive?" })).toBeVisible();
});
