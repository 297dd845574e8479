/** Asking for contact details after the first message, and telling the visitor how we'll reply. */
import { expectAccessible } from "../accessibility.ts";
import { expect, test, type Visitor } from "../widget-fixtures.ts";

const NUMBER = "(415) 555-2671";
const TEXT_PROMISE = `If you leave, we'll text you at ${NUMBER}.`;
const EMAIL_PROMISE = "We'll email you our reply if you leave this page.";
const CONTACT_WITH_CONSENT = { name: "Maria", phone: NUMBER, agrees_to_texts: true };

test.use({ contextOptions: { reducedMotion: "reduce" } });
test.beforeEach(async ({ page, server }) => {
  Object.assign(server.chat.info, { contact_first: false, answers_by: ["text"] });
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
});

test("visitor writes first and gets a non-blocking prompt for a number", { tag: "@quick" }, async ({
  page,
  server,
  visitor,
}) => {
  await visitor.open();
  await page.getByLabel("This is urgent").check();
  await expect(page.locator("#phone")).toHaveCount(0);
  await expect(page.getByLabel("Your name (optional)")).toBeVisible();
  await expectAccessible(page);
  await visitor.sendFirstMessage();
  await expect(visitor.contactForm).toContainText("We'll text you our reply if you leave this page.");
  await expect(page.locator(".notice")).toHaveText("Thanks. We got your message.");
  await expect(visitor.replyChannelHint).toHaveText("We'll reply here.");
  await expect(visitor.composer).toBeFocused();
  expect(server.chat.started).toMatchObject({ urgent: true });
  await expectAccessible(page);

  await visitor.send("It is getting worse");
  server.chat.addAgentReply("On my way");
  await expect(page.getByText("On my way")).toBeInViewport();
  await visitor.submitPhone();
  await expect(visitor.replyChannelHint).toHaveText(TEXT_PROMISE);
  expect(server.chat.contactChanges).toEqual([CONTACT_WITH_CONSENT]);
});

test("prompt survives reloads until skipped and can be reopened", async ({ page, visitor }) => {
  await visitor.open();
  await visitor.sendFirstMessage();
  await visitor.reload();
  await page.getByRole("button", { name: "I'll wait here" }).click();
  await visitor.reload();
  await expect(visitor.replyChannelHint).toHaveText("We'll reply here.");
  await expect(visitor.log).toContainText("My sink");
  await expect(visitor.contactForm).toBeHidden();
  await page.getByRole("button", { name: "Leave a number" }).click();
  await expect(page.locator("#phone")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(visitor.contactForm).toContainText("Please enter your full phone number.");
  await visitor.submitPhone(NUMBER, "");
  await expect(visitor.replyChannelHint).toHaveText(TEXT_PROMISE);
});

for (const reloads of [false, true]) {
  test(`number is queued offline${reloads ? " across a reload" : ""}`, async ({ page, server, visitor }) => {
    await visitor.open();
    await visitor.sendFirstMessage();
    await expect(visitor.replyChannelHint).toHaveText("We'll reply here.");
    server.crash();
    const failed = page.waitForEvent("requestfailed", (request) => request.method() === "PUT");
    await visitor.submitPhone();
    await failed;
    await expect(visitor.replyChannelHint).toHaveText(`${NUMBER} · Sending…`);
    server.down = false;
    if (reloads) {
      await page.reload();
    } else {
      await visitor.waitFor(page.getByText(TEXT_PROMISE));
    }
    await expect.poll(() => server.chat.contactChanges).toEqual([CONTACT_WITH_CONSENT]);
  });
}

test("number can be corrected up to the server's limit", async ({ page, server, visitor }) => {
  const change = page.getByRole("button", { name: "Change" });
  server.chat.landlines = ["(415) 555-0199"];
  await visitor.open();
  await visitor.sendFirstMessage();
  await visitor.submitPhone("(415) 555-0199");
  await expect(visitor.replyChannelHint).toHaveText("We can't text (415) 555-0199. We'll reply here.");
  await change.click();
  await expect(page.locator("#phone")).toHaveValue("(415) 555-0199");
  await visitor.submitPhone();
  await expect(visitor.replyChannelHint).toHaveText(TEXT_PROMISE);
  server.rejections.push({ status: 409, body: { code: "too_many_corrections" } });
  await change.click();
  await visitor.submitPhone("(415) 555-0000");
  await expect(visitor.replyChannelHint).toHaveText(
    `Couldn't save your contact info. Please send it in the chat. ${TEXT_PROMISE}`,
  );
});

test("email address gives no text consent and promises no email when email is off", async ({
  page,
  server,
  visitor,
}) => {
  await visitor.open();
  await visitor.sendFirstMessage();
  await page.getByRole("button", { name: "Use email instead" }).click();
  await page.locator("#email").fill("maria@example.com");
  await expect(visitor.contactForm).not.toContainText(EMAIL_PROMISE);
  await page.keyboard.press("Enter");
  await expect(visitor.replyChannelHint).toHaveText(
    "We'll reply here. We may also contact you at maria@example.com.",
  );
  expect(server.chat.contactChanges).toEqual([{ email: "maria@example.com" }]);
});

test("prompt asks for email first when email is the only channel", async ({ page, server, visitor }) => {
  const email = `${"boris".repeat(12)}@example.com`;
  server.chat.info.answers_by = ["mail"];
  await page.setViewportSize({ width: 360, height: 720 });
  await visitor.open();
  await visitor.sendFirstMessage();
  await expect(page.locator("#email")).toHaveAccessibleDescription(EMAIL_PROMISE);
  await page.getByRole("button", { name: "Use a phone number instead" }).click();
  await expect(page.locator("#phone")).toHaveAccessibleDescription("");
  await page.getByRole("button", { name: "I'll wait here" }).click();
  await page.getByRole("button", { name: "Leave an email address" }).click();
  await page.locator("#email").fill(email);
  await page.keyboard.press("Enter");
  await expect(visitor.replyChannelHint).toHaveText(`If you leave, we'll email you at ${email}.`);
  for (const selector of ["bdi", "button"]) {
    await expect(page.locator(`.reach ${selector}`)).toBeInViewport({ ratio: 1 });
  }
  expect(server.chat.contactChanges).toEqual([{ email }]);
});

test("pre-chat form asks for email when email is the only channel", async ({ page, server, visitor }) => {
  Object.assign(server.chat.info, { contact_first: true, answers_by: ["mail"] });
  await visitor.open();
  await page.locator("#name").fill("Boris");
  await page.locator("#email").fill("boris@example.com");
  await visitor.sendFirstMessage();
  await expect(visitor.replyChannelHint).toContainText("we'll email you at boris@example.com.");
});

test("customer can switch between email and texts", async ({ page, server, visitor }) => {
  const tap = (name: string) => page.getByRole("button", { name }).click();
  server.chat.info.answers_by = ["text", "mail"];
  server.chat.landlines = ["(415) 555-0199"];
  await visitor.open();
  await visitor.sendFirstMessage();
  await visitor.submitPhone("(415) 555-0199");
  await tap("Change");
  await tap("Use email instead");
  await expect(visitor.contactForm).toContainText(EMAIL_PROMISE);
  await page.locator("#email").fill("maria@example.com");
  await page.keyboard.press("Enter");
  await expect(visitor.replyChannelHint).toContainText("we'll email you at maria@example.com.");
  await tap("Change");
  await expect(page.locator("#email")).toHaveValue("maria@example.com");
  await tap("Use a phone number instead");
  await visitor.submitPhone();
  await expect(visitor.replyChannelHint).toHaveText(TEXT_PROMISE);
  await tap("Change");
  await tap("Use email instead");
  await expect(page.locator("#email")).toHaveAccessibleDescription(EMAIL_PROMISE);
  await tap("Save");
  await expect(visitor.replyChannelHint).toHaveText("If you leave, we'll email you at maria@example.com.");
});

test("prompt doesn't mention texts when texting is off", async ({ server, visitor }) => {
  server.chat.info.answers_by = [];
  await visitor.open();
  await visitor.sendFirstMessage();
  await expect(visitor.contactForm).not.toContainText("text");
  await visitor.submitPhone();
  await expect(visitor.replyChannelHint).toContainText("We may also contact");
  expect(server.chat.contactChanges).toEqual([{ name: "Maria", phone: NUMBER }]);
});

test("details from identify() are sent without implying consent", async ({ page, server, visitor }) => {
  await visitor.open();
  await page.evaluate(`deskbell.identify({ name: "Maria", phone: "${NUMBER}" })`);
  await visitor.sendFirstMessage();
  await expect(visitor.replyChannelHint).toHaveText(TEXT_PROMISE);
  await expect(visitor.contactForm).toBeHidden();
  expect(server.chat.started).toMatchObject({ name: "Maria", phone: NUMBER });
  expect(server.chat.contactChanges).toEqual([]);
});

test("pre-chat form shows the consent text and records consent", async ({ page, server, visitor }) => {
  const text_terms = { terms_url: `${server.url}/terms`, privacy_url: `${server.url}/privacy` };
  Object.assign(server.chat.info, { contact_first: true, text_terms });
  await visitor.open();
  await expect(page.locator("#phone")).toHaveAccessibleDescription(
    /agree to text messages from Harbor Plumbing/,
  );
  await expect(page.getByRole("link", { name: "Terms" })).toHaveAttribute("href", text_terms.terms_url);
  await expect(page.getByRole("link", { name: "Privacy" })).toHaveAttribute("href", text_terms.privacy_url);
  await page.keyboard.press("Escape");
  await visitor.startChat();
  await expect(visitor.replyChannelHint).toHaveText(TEXT_PROMISE);
  expect(server.chat.contactChanges).toEqual([CONTACT_WITH_CONSENT]);
  expect(server.chat.started).not.toHaveProperty("agrees_to_texts");
});

test("texted messages show their body or a placeholder", async ({ page, server, visitor }) => {
  await visitor.open();
  await visitor.sendFirstMessage("Hello");
  await expect(page.getByText("Thanks. We got your message.")).toBeVisible();
  server.chat.addVisitorSms("");
  server.chat.addVisitorSms("At ten");
  await expect(page.locator(".visitor .bubble")).toHaveText(["Hello", "Message from your phone", "At ten"]);
});

test("polling reports only viewed messages as seen", async ({ page, server, visitor }) => {
  const nextPoll = async () => {
    server.polls = [];
    await expect.poll(() => page.clock.runFor(4_000).then(() => server.polls.length)).toBeGreaterThan(0);
    return server.polls.at(-1);
  };
  server.chat.blockSockets = true;
  await visitor.open();
  await visitor.sendFirstMessage();
  await expect.poll(() => server.chat.log.length).toBe(1);
  await page.keyboard.press("Escape");
  server.chat.addAgentReply("On my way");
  await visitor.waitFor(page.getByRole("button", { name: "1 new" }));
  expect(await nextPoll()).toBe("0");
  await visitor.open();
  await expect.poll(nextPoll).toBe("2");
});

test.describe("on a phone with the keyboard up", () => {
  test.use({ viewport: { width: 360, height: 400 } });
  test.beforeEach(async ({ server, visitor }) => {
    server.chat.info.text_terms = { terms_url: `${server.url}/terms`, privacy_url: `${server.url}/privacy` };
    await visitor.open();
    await visitor.sendFirstMessage();
  });

  async function expectPromptInView({ contactForm, page }: Visitor) {
    for (const selector of ["h3", "#phone", "#terms", ".primary"]) {
      await expect(contactForm.locator(selector)).toBeInViewport({ ratio: 0.95 });
    }
    const heading = await contactForm
      .locator("h3")
      .evaluate((element) => element.getBoundingClientRect().bottom);
    expect((await contactForm.locator("#phone").boundingBox())?.y).toBeGreaterThanOrEqual(heading);
    await expect(page.locator(".latest")).toBeHidden();
  }

  test("phone field, consent text, and OK are visible together", async ({ page, visitor }) => {
    await expectPromptInView(visitor);
    await page.getByRole("button", { name: "I'll wait here" }).click();
    await page.getByRole("button", { name: "Leave a number" }).click();
    await page.keyboard.type(NUMBER);
    await expectPromptInView(visitor);
  });

  test("number in a message is prefilled but saved only on OK", async ({ page, server, visitor }) => {
    await visitor.send("415 555 0101");
    await expect(page.locator("#phone")).toHaveValue("415 555 0101");
    await visitor.send(`No, call ${NUMBER}. 2 taps drip`);
    await visitor.send("Since 2026-12-24");
    await expect.poll(() => server.chat.log.length).toBe(4);
    await expectPromptInView(visitor);
    expect(server.chat.contactChanges).toEqual([]);
    await page.getByRole("button", { name: "Save", exact: true }).click();
    await expect.poll(() => server.chat.contactChanges).toEqual([{ phone: NUMBER, agrees_to_texts: true }]);
  });

  test("prompt keeps typed input and doesn't hide replies or errors", async ({ page, server, visitor }) => {
    await page.locator("#phone").fill(NUMBER);
    await visitor.send("My order is 1234567890");
    await expectPromptInView(visitor);
    await expect(page.locator("#phone")).toHaveValue(NUMBER);
    server.chat.addAgentReply("On my way");
    await expect(page.getByText("On my way")).toBeInViewport({ ratio: 1 });
    server.crash();
    await visitor.send("Thanks");
    await visitor.waitFor(page.getByText("Not sent"));
    await expect(page.getByText("Not sent")).toBeInViewport();
    expect(server.chat.contactChanges).toEqual([]);
  });
});

test("optional name goes with the first message", async ({ page, server, visitor }) => {
  await visitor.open();
  await page.getByLabel("Your name (optional)").fill(" Maria ");
  await visitor.sendFirstMessage();
  await expect(visitor.contactForm.getByLabel("Your name")).toHaveValue(/Maria/);
  expect(server.chat.started).toMatchObject({ name: "Maria" });
});
