/** The consent checkbox that US and Canadian carriers require. */
import { expectAccessible } from "../accessibility.ts";
import { expect, test } from "../widget-fixtures.ts";

const NUMBER = "(415) 555-2671";
const TEXT_PROMISE = `If you leave, we'll text you at ${NUMBER}.`;
const CHECKBOX = "Text me about this request";

test.use({ contextOptions: { reducedMotion: "reduce" } });
test.beforeEach(async ({ page, server }) => {
  Object.assign(server.chat.info, {
    contact_first: false,
    answers_by: ["text"],
    sms_consent_required: true,
    sms_opt_in_only: true,
    text_terms: { terms_url: `${server.url}/terms`, privacy_url: `${server.url}/privacy` },
  });
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
});

test("empty checkbox gives no consent until it's checked", { tag: "@quick" }, async ({
  page,
  server,
  visitor,
}) => {
  await visitor.startChatWithPhone("Hello");
  await expect(page.getByRole("form", { name: NUMBER })).toBeVisible();
  await expect(page.getByText("Texts are off")).toBeHidden();
  await page.getByRole("button", { name: "No thanks" }).click();
  await expect(visitor.replyChannelHint).toContainText("Texts are off");
  await page.getByRole("button", { name: "Change" }).click();
  await expect(page.getByLabel(CHECKBOX)).toHaveAccessibleDescription(/Harbor Plumbing.*rates.*STOP/);
  await expectAccessible(page);
  await page.getByLabel(CHECKBOX).check();
  await visitor.submitPhone();
  await expect(visitor.replyChannelHint).toHaveText(TEXT_PROMISE);
  expect(server.chat.contactChanges).toEqual(
    [false, true].map((sms_consent) => ({ name: "Maria", phone: NUMBER, sms_consent })),
  );
  await page.getByRole("button", { name: "Change" }).click();
  await expect(page.getByLabel(CHECKBOX)).toBeChecked();
});

test("one tap records consent after the checkbox was skipped", async ({ page, server, visitor }) => {
  await page.setViewportSize({ width: 360, height: 400 });
  await visitor.startChatWithPhone("Hello");
  const agree = page.getByRole("button", { name: CHECKBOX });
  await expect(page.getByRole("form", { name: NUMBER })).toBeInViewport({ ratio: 0.95 });
  await expect(agree).toHaveAccessibleDescription(/Harbor Plumbing.*rates.*STOP/);
  await expectAccessible(page);
  await agree.click();
  await expect(visitor.replyChannelHint).toHaveText(TEXT_PROMISE);
  expect(server.chat.contactChanges.at(-1)).toEqual({ phone: NUMBER, sms_consent: true });

  await page.getByRole("button", { name: "Change" }).click();
  await page.getByLabel(CHECKBOX).uncheck();
  await visitor.submitPhone();
  await expect(visitor.replyChannelHint).toContainText("Texts are off");
  await expect(agree).toBeHidden();
});

test("double tap on Save can't accept the text offer", async ({ page, server, visitor }) => {
  await visitor.open();
  await visitor.sendFirstMessage();
  await visitor.log.evaluate((log) => {
    const root = log.getRootNode() as ShadowRoot;
    const tapOffer = () => root.querySelector<HTMLElement>(".text-offer .primary")?.click();
    new MutationObserver(tapOffer).observe(log.parentNode as Node, { childList: true });
  });
  await visitor.submitPhone();
  await expect(page.getByRole("button", { name: CHECKBOX })).toBeEnabled();
  expect(server.chat.contactChanges).toMatchObject([{ sms_consent: false }]);
});

test("declined text offer doesn't return", async ({ page, server, visitor }) => {
  server.chat.info.contact_first = true;
  await visitor.startChat();
  await page.getByRole("button", { name: "No thanks" }).click();
  await expect(page.getByRole("button", { name: CHECKBOX })).toBeHidden();
  await visitor.reload();
  await expect(visitor.replyChannelHint).toContainText("Texts are off");
  await expect(page.getByRole("button", { name: CHECKBOX })).toBeHidden();
  expect(server.chat.contactChanges).toEqual([]);
});

test("editing the name doesn't offer texts to a withdrawn number", async ({ page, visitor }) => {
  const change = page.getByRole("button", { name: "Change" });
  await visitor.open();
  await visitor.sendFirstMessage();
  await page.locator("#consent").check();
  await visitor.submitPhone();
  await change.click();
  await visitor.submitPhone("");
  await expect(visitor.replyChannelHint).toContainText("Texts are off");

  await change.click();
  await visitor.submitPhone(NUMBER, "Maria Lopez");
  await expect(visitor.replyChannelHint).toContainText("Texts are off");
  await expect(page.getByRole("button", { name: CHECKBOX })).toBeHidden();
});

test("consent survives a reload while offline", async ({ page, server, visitor }) => {
  await visitor.open();
  await visitor.sendFirstMessage();
  await page.getByLabel(CHECKBOX).check();
  server.crash();
  const failed = page.waitForEvent("requestfailed", (request) => request.method() === "PUT");
  await visitor.submitPhone();
  await failed;
  server.down = false;
  await page.reload();
  await expect
    .poll(() => server.chat.contactChanges)
    .toEqual([{ name: "Maria", phone: NUMBER, sms_consent: true }]);
});

test("pre-chat form sends the empty checkbox with the first message", async ({ page, server, visitor }) => {
  server.chat.info.contact_first = true;
  await visitor.startChat();
  await page.getByRole("button", { name: "No thanks" }).click();
  await expect(visitor.replyChannelHint).toContainText("Texts are off");
  expect(server.chat.started).toMatchObject({ phone: NUMBER, sms_consent: false });
  await expect(visitor.contactForm).toBeHidden();

  Object.assign(server.chat.contact, { text_only: true, answers_to: NUMBER });
  server.chat.addVisitorSms("");
  await expect(visitor.replyChannelHint).toContainText("We'll reply by text only.");
});

test("number from identify() has no consent, so the visitor is asked", async ({ page, server, visitor }) => {
  await visitor.open();
  await page.evaluate(`deskbell.identify({ name: "Maria", phone: "${NUMBER}" })`);
  await visitor.sendFirstMessage();
  await expect(visitor.contactForm.locator("#phone")).toHaveValue(NUMBER);
  await expect(page.getByLabel(CHECKBOX)).not.toBeChecked();
  expect(server.chat.started).toMatchObject({ phone: NUMBER, sms_consent: false });
});

test("number entered before the settings load has no consent", async ({ page, server, visitor }) => {
  await page.route("**/api/v1/widget", (route) => route.abort());
  await visitor.open();
  await visitor.waitFor(page.locator("#phone"));
  await page.locator("#name").fill("Maria");
  await page.locator("#phone").fill(NUMBER);
  await expect(page.getByLabel(CHECKBOX)).toBeHidden();
  await page.unrouteAll();
  await visitor.sendFirstMessage();
  await expect.poll(() => server.chat.started).toMatchObject({ phone: NUMBER, sms_consent: false });
});

test.describe("before the business can text", () => {
  test.beforeEach(({ server }) => {
    const withoutCheckbox = { answers_by: [], text_terms: null, sms_consent_required: false };
    Object.assign(server.chat.info, withoutCheckbox, { sms_opt_in_only: true });
  });

  test("number left after the first message has no consent", async ({ server, visitor }) => {
    await visitor.startChatWithPhone("Hello");
    await expect(visitor.replyChannelHint).toContainText("We'll reply here.");
    await expect.poll(() => server.chat.contactChanges.at(-1)).toMatchObject({ sms_consent: false });
  });

  test("number from identify() has no consent", async ({ page, server, visitor }) => {
    await visitor.open();
    await page.evaluate(`deskbell.identify({ name: "Maria", phone: "${NUMBER}" })`);
    await visitor.sendFirstMessage();
    await expect.poll(() => server.chat.started).toMatchObject({ phone: NUMBER, sms_consent: false });
  });
});

for (const lang of ["en", "es", "fr", "de", "pt", "ar"]) {
  test(`checkbox starts empty and fits above a phone's keyboard in ${lang}`, async ({
    page,
    server,
    visitor,
  }) => {
    await page.setViewportSize({ width: 360, height: 400 });
    server.addPage(
      "/shop",
      `<!doctype html><html lang="${lang}"><meta name="viewport" content="width=device-width">
      <script src="/widget.js" async></script>`,
    );
    await page.goto(`${server.url}/shop`);
    await visitor.open();
    await visitor.sendFirstMessage();
    await visitor.contactForm.locator("#phone").fill(NUMBER);
    await expect(page.locator("#consent")).not.toBeChecked();
    for (const selector of ["#phone", ".consent", "#terms", ".primary"]) {
      await expect(visitor.contactForm.locator(selector)).toBeInViewport({ ratio: 0.95 });
    }
  });
}
