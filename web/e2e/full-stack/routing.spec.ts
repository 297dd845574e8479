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
