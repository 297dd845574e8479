/** Catching and correcting mistakes in settings. */
import { noticesOf } from "../fake/admin/notice-state.ts";
import { orgOf } from "../fake/admin/organization-state.ts";
import { expect, expectAccessible, test } from "./fixtures.ts";

test("phone number can be corrected during setup", async ({ page, server, db }) => {
  const notices = noticesOf(db);
  notices.addRecipient("Dana", "+14155552617", { role: "owner" });
  await page.goto(`${server.url}/setup?step=test`);
  await page.getByRole("button", { name: "Send a test" }).click();
  await expect(page.getByRole("button", { name: "Send another" })).toBeVisible();
  await page.getByRole("button", { name: "Change number" }).click();
  const field = page.getByLabel("Mobile number for Dana");
  await expect(field).toHaveValue("+1 415 555 2617");
  await field.fill("415 555 2671");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("button", { name: "Send a test to +1 415 555 2671" })).toBeVisible();
  expect(notices.recipients).toMatchObject([{ phone: "+14155552671", role: "owner", verified: true }]);

  notices.addRecipient("Luis", "+14155550134");
  await page.goto(`${server.url}/setup?step=phone`);
  await expect(page.getByRole("button", { name: "Change number for Luis" })).toBeVisible();
  await expectAccessible(page);
  await page.getByRole("button", { name: "Change number for Luis" }).click();
  await page.getByLabel("Mobile number for Luis").fill("415 555 0135");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect
    .poll(() => notices.recipients.map(({ phone }) => phone))
    .toEqual(["+14155552671", "+14155550135"]);
});

test("going back in setup edits the number instead of adding another", async ({ page, server, db }) => {
  await page.goto(`${server.url}/setup?step=phone`);
  await page.getByLabel("Your mobile number").fill("415 555 2617");
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "When are you open?" })).toBeVisible();

  await page.goBack();
  await page.getByLabel("Mobile number for").fill("415 555 2671");
  await page.getByRole("button", { name: "Continue" }).click();

  await expect.poll(() => noticesOf(db).recipients.map(({ phone }) => phone)).toEqual(["+14155552671"]);
});

test("business hours reject AM/PM mistakes but allow overnight ranges", async ({ page, server, db }) => {
  const { version } = orgOf(db).settings;
  await page.goto(`${server.url}/business`);
  for (const [from, to, hours] of [
    ["18:00", "17:00", 23],
    ["09:00", "05:00", 20],
  ] as const) {
    await page.getByLabel("Tuesday from").first().fill(from);
    await page.getByLabel("Tuesday to").first().fill(to);
    await page.getByRole("button", { name: "Save" }).click();
    await expect(
      page.getByText(`Tuesday: That's ${hours} hours, ending the next day. Check AM and PM.`),
    ).toBeVisible();
  }
  expect(orgOf(db).settings.version).toBe(version);
  await page.getByLabel("Tuesday from").first().fill("18:00");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Saved", { exact: true })).toBeVisible();
});

test("recipient count includes only people texted about new chats", async ({ page, server, db }) => {
  const notices = noticesOf(db);
  notices.addRecipient("Tess", "+14155552671", { types: [] });
  const status = page.getByRole("main");
  for (const [overrides, sentence] of [
    [{ verified: false }, "No one gets texts. Edit a recipient"],
    [
      { types: ["urgent_chat"] },
      "No one gets texts about new chats. 1 person is texted for other notification types.",
    ],
    [{}, "1 person is texted when a customer starts a chat (1 more for other notification types)."],
  ] as [object, string][]) {
    notices.addRecipient("Another", `+1415555000${notices.recipients.length}`, overrides);
    await page.goto(`${server.url}/notifications`);
    await expect(status).toContainText(sentence);
  }
});
