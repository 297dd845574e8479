/** On-call rotations against real servers. */
import { expect, test } from "./harness.ts";
import { addRecipient, collectErrors, logIn, SMS_TIMEOUT_MS, startChat } from "./helpers.ts";

const ANA = "+14155550102";
const inDays = (days: number) => new Date(Date.now() + days * 86_400_000);

test("rotation is previewed, and a chat texts only the person on call", async ({
  page,
  browser,
  freshHarness: harness,
}) => {
  const errors = collectErrors(page);
  await logIn(page, harness);
  await page.getByRole("link", { name: "Notifications" }).first().click();
  await addRecipient(page, "Ana", ANA);
  await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: "Routing" }).click();
  const firstStep = page.getByRole("region", { name: "Routing preview" }).getByRole("listitem").first();
  await expect(firstStep).toContainText("Text to Owner and Ana");

  await page.getByRole("button", { name: "Set up rotation" }).click();
  // The date is real, so keep the shift change clear of both the chat and the preview.
  await page
    .getByLabel("On", { exact: true })
    .selectOption(inDays(4).toLocaleDateString("en", { weekday: "long" }));
  await page.getByLabel("Scenario").selectOption("Custom scenario…");
  await page.getByLabel("Date").fill(inDays(1).toISOString().slice(0, 10));
  await page.getByLabel("Current shift").selectOption("Ana");
  await expect(firstStep).toContainText(/Text to Ana.*Skips Owner/);
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await expect(page.getByText("Saved", { exact: true })).toBeVisible();

  await page.getByRole("link", { name: "Live Chat" }).first().click();
  await expect(page.getByRole("list", { name: "On call" })).toContainText("Ana is on call");
  const question = "No hot water";
  const [visitorContext] = await startChat(browser, harness, question);
  await page.getByRole("link", { name: question }).click();
  await expect(page.getByRole("log")).toContainText(/(?<!not )delivered/i, { timeout: SMS_TIMEOUT_MS });
  expect(await harness.textMessages(ANA)).toContainEqual(expect.stringContaining(question));
  expect(await harness.textMessages(harness.config.owner)).toEqual([]);
  expect(errors).toEqual([]);
  await visitorContext.close();
});

test("office staff are shown as notified first while the business is open", async ({
  page,
  freshHarness: harness,
}) => {
  await logIn(page, harness);
  await page.getByRole("link", { name: "Notifications" }).first().click();
  await addRecipient(page, "Ana", ANA);
  await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: "Routing" }).click();

  await page.getByRole("button", { name: "Set up rotation" }).click();
  await page.getByRole("button", { name: "Remove Ana" }).click();
  await expect(page.getByText("Owner takes every shift")).toBeVisible();
  await page.getByRole("group", { name: "During business hours, notify" }).getByLabel("Ana").check();
  await expect(page.getByRole("link", { name: "Set business hours" })).toBeVisible();
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await expect(page.getByText("Saved", { exact: true })).toBeVisible();

  // The date is real, so the business is open at all times.
  const days = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
  const weekly = Object.fromEntries(days.map((day) => [day, [{ from: "00:00", to: "24:00" }]]));
  await page.evaluate(
    (body) =>
      fetch("/api/v1/notifications/settings", {
        method: "PATCH",
        headers: { "Content-Type": "application/merge-patch+json" },
        body,
      }).then(() => undefined),
    JSON.stringify({ opening_hours: { time_zone: "UTC", weekly } }),
  );
  await page.reload();
  await expect(page.getByText("During business hours, chats go to Ana instead.")).toBeVisible();
  await expect(
    page.getByRole("region", { name: "Routing preview" }).getByRole("listitem").first(),
  ).toContainText("Text to Ana");

  await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: "Recipients" }).click();
  await page.getByRole("button", { name: "More actions for Ana" }).click();
  await page.getByRole("menuitem", { name: "Remove" }).click();
  await expect(page.getByRole("dialog")).toContainText("Right now, Owner would be notified about new chats.");
  await page.keyboard.press("Escape");

  await page.getByRole("link", { name: "Live Chat" }).first().click();
  await expect(page.getByRole("list", { name: "On call" })).toContainText("Chats go to Ana");

  await page.getByRole("button", { name: "Chats go to Ana" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Add time off" }).click();
  const timeOff = page.getByRole("dialog", { name: "Time off" });
  await timeOff.getByLabel("Teammate").selectOption({ label: "Ana" });
  await timeOff.getByRole("button", { name: "Save" }).click();
  await expect(timeOff).toContainText("so the person on call gets chats during business hours.");
});
