/** The contact form saves what it shows, and nothing else. */
import { clickButton } from "../buttons.ts";
import { expect, test } from "../widget-fixtures.ts";

const NUMBER = "(415) 555-2671";
const OTHER_NUMBER = "(415) 555-0000";
const TEXTS_OFF = "Texts are off, so we'll reply here.";

test.use({ contextOptions: { reducedMotion: "reduce" } });
test.beforeEach(async ({ page, server }) => {
  Object.assign(server.chat.info, { contact_first: false, answers_by: ["text"] });
  await page.goto(`${server.url}/demo`);
});

test("a canceled number is forgotten", async ({ page, server, visitor }) => {
  await visitor.startChatWithPhone("Hello");
  await clickButton(page, "Change");
  await page.locator("#phone").fill(OTHER_NUMBER);
  await clickButton(page, "Cancel");

  await clickButton(page, "Change");
  await expect(page.locator("#phone")).toHaveValue(NUMBER);
  await page.locator("#name").fill("Maria Lopez");
  await clickButton(page, "Save");

  await expect.poll(() => server.chat.contactChanges.at(-1)).toEqual({ name: "Maria Lopez" });
});

test("saving twice while offline keeps the corrected number", async ({ page, server, visitor }) => {
  await visitor.startChatWithPhone("Hello");
  await expect(visitor.replyChannelHint).toContainText("we'll text you");
  await page.context().setOffline(true);
  await clickButton(page, "Change");
  await visitor.submitPhone(OTHER_NUMBER);
  await clickButton(page, "Change");
  await clickButton(page, "Save");

  await page.context().setOffline(false);
  await expect.poll(() => server.chat.contact.answers_to).toBe(OTHER_NUMBER);
});

test("retyping the number with its country code changes nothing", async ({ page, server, visitor }) => {
  await visitor.startChatWithPhone("Hello");
  await expect(visitor.replyChannelHint).toContainText("we'll text you");
  await clickButton(page, "Change");
  await visitor.submitPhone("+1 415 555 2671");

  await expect.poll(() => server.chat.contactChanges.at(-1)).toEqual({ name: "Maria" });
});

test("a number that was typed while the server was down stays on screen", async ({ page, visitor }) => {
  await page.route("**/api/v1/widget", (route) => route.abort());
  await visitor.open();
  await page.locator("#phone").fill("415");
  await page.unrouteAll();

  await visitor.reload();
  await expect(page.getByLabel("This is urgent")).toBeVisible();
  await expect(page.locator("#phone")).toHaveValue("415");
});

test("choosing email stops texts, and says first if we can't email", async ({ page, server, visitor }) => {
  await visitor.startChatWithPhone("Hello");
  await clickButton(page, "Change");
  await clickButton(page, "Use email instead");
  await expect(page.locator("#email")).toHaveAccessibleDescription(/^We can't email our reply/);
  await page.locator("#email").fill("maria@example.com");
  await clickButton(page, "Save");

  await expect(visitor.replyChannelHint).toHaveText(TEXTS_OFF);
  expect(server.chat.contact).toMatchObject({ phone: NUMBER, email: "maria@example.com" });
});

test("clearing the number stops texts, and a later edit doesn't restart them", async ({
  page,
  server,
  visitor,
}) => {
  await visitor.startChatWithPhone("Hello");
  await clickButton(page, "Change");
  await page.locator("#phone").clear();
  await clickButton(page, "Save");
  await expect(visitor.replyChannelHint).toHaveText(TEXTS_OFF);

  await clickButton(page, "Change");
  await page.locator("#name").fill("Maria Lopez");
  await clickButton(page, "Save");

  await expect.poll(() => server.chat.contact).toMatchObject({ name: "Maria Lopez", answers_to: null });
});

test("a number that keeps getting texts says how to stop them", async ({ page, server, visitor }) => {
  await visitor.startChatWithPhone("Hello");
  // The server ignores a withdrawal for a number that has texted.
  await page.route("**/contact", (route) => route.fulfill({ json: server.chat.contact }));
  await clickButton(page, "Change");
  await page.locator("#phone").clear();
  await clickButton(page, "Save");

  await expect(visitor.replyChannelHint).toContainText("To stop texts, reply STOP.");
});

test("a saved name can't be cleared, since the server would keep it", async ({ page, visitor }) => {
  await visitor.startChatWithPhone("Hello");
  await clickButton(page, "Change");
  await page.locator("#name").clear();
  await clickButton(page, "Save");

  await expect(page.locator("#name")).toHaveAccessibleDescription("Please enter your name.");
});

test("unsaved details follow the customer to the next page, without consent", async ({
  page,
  server,
  visitor,
}) => {
  const text_terms = { terms_url: `${server.url}/terms`, privacy_url: `${server.url}/privacy` };
  Object.assign(server.chat.info, { sms_consent_required: true, sms_opt_in_only: true, text_terms });
  await visitor.open();
  await visitor.sendFirstMessage();

  for (const number of [NUMBER, OTHER_NUMBER]) {
    await page.locator("#name").fill("Maria");
    await page.locator("#phone").fill(number);
    await page.locator("#consent").check();
    await visitor.reload();
    await expect(page.locator("#name")).toHaveValue("Maria");
    await expect(page.locator("#phone")).toHaveValue(number);
    await expect(page.locator("#consent")).not.toBeChecked();

    await page.locator("#consent").check();
    await clickButton(page, "Save");
    await expect(visitor.replyChannelHint).toHaveText(`If you leave, we'll text you at ${number}.`);
    await clickButton(page, "Change");
  }
});
