/** Status notices and the emergency number shown while a customer waits for a reply. */
import { expect, test } from "../widget-fixtures.ts";

const PHONE = { text: "(415) 555-0100", uri: "tel:+14155550100" };

test("confirms receipt and says where the reply will arrive", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("My sink is leaking", false, "Ada");
  const notice = page.locator(".notice");
  await expect(notice).toHaveText("Thanks, Ada. We got your message.");
  await expect(visitor.replyChannelHint).toContainText("We'll reply here.");
  server.chat.addAgentReply("On my way");
  await expect(page.locator(".bubble")).toHaveCount(2);
  await expect(notice).toHaveCount(0);
});

test("shows the away notice and emergency number after hours", async ({ page, server, visitor }) => {
  server.chat.info = { ...server.chat.info, open: false, emergency_phone: PHONE };
  server.chat.status = { ...server.chat.status, open: false, agent: null };
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  const call = page.getByRole("link", { name: "Emergency? Call (415) 555-0100" });
  await expect(call).toHaveAttribute("href", PHONE.uri);
  await page.keyboard.press("Escape");
  await visitor.startChat();
  const notice = page.locator(".notice");
  await expect(notice).toContainText("Thanks, Maria. We got your message. We're away right now.");
  await expect(call).toHaveCount(1);
});

test("urgent chat shows the emergency number", async ({ page, server, visitor }) => {
  server.chat.info = { ...server.chat.info, emergency_phone: PHONE };
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  const call = page.getByRole("link", { name: /Emergency/ });
  await expect(page.getByLabel("This is urgent")).toBeVisible();
  await expect(call).toHaveCount(0);
  await page.getByLabel("This is urgent").check();
  await expect(call).toHaveAttribute("href", PHONE.uri);
  await page.keyboard.press("Escape");
  await visitor.startChat("Water is coming through the ceiling", true);
  await expect(page.getByText("Thanks, Maria. We got your message.")).toBeVisible();
  await expect(call, "the number stays until someone replies").toHaveAttribute("href", PHONE.uri);
  server.chat.addAgentReply("On my way");
  await expect(call).toHaveCount(0);
  await page.locator("[name=urgent]").click();
  await expect(call).toHaveAttribute("href", PHONE.uri);
});

test("rate-limited message stays visible and retries automatically", async ({ page, server, visitor }) => {
  server.chat.info = { ...server.chat.info, emergency_phone: PHONE };
  server.rejections.push({ status: 429, body: { code: "too_many_requests" }, retryAfterS: 30 });
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await visitor.startChat();
  const notice = page.locator(".notice");
  await expect(notice).toContainText("Still sending…");
  await expect(page.getByRole("link", { name: /Emergency/ })).toBeVisible();
  await expect(page.getByRole("link", { name: "Contact us another way" })).toHaveAttribute("href", /./);
  await expect(page.locator(".who"), "no one is shown as online").toContainText("Connecting…");
  await visitor.waitFor(page.getByText("Thanks, Maria. We got your message."));
  expect(server.chat.log).toHaveLength(1);
});

test("widget opened during an outage recovers when the server returns", async ({ page, server, visitor }) => {
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await visitor.button.hover();
  await expect(page.locator("deskbell-chat .at > [data-theme]")).toBeAttached();
  server.down = true;
  await visitor.startChat();
  await expect(page.locator(".notice")).toContainText("Chat is unavailable right now.");
  server.down = false;
  await visitor.waitFor(page.getByText("Thanks, Maria. We got your message."));
  await expect(page.locator(".who")).toContainText("Harbor Plumbing");
  await expect(page.locator("[name=urgent]")).toBeVisible();
});

test("header hides availability while a message cannot be sent", async ({ page, server, visitor }) => {
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  await expect(page.locator(".who")).toContainText("Usually replies");
  await page.keyboard.press("Escape");
  server.down = true;
  await visitor.startChat();
  await visitor.waitFor(page.locator(".notice", { hasText: "No connection" }));
  await expect(page.locator(".who")).toContainText("Connecting…");
});

test("urgent after-hours chat shows whether the team is notified", async ({ page, server, visitor }) => {
  server.chat.info = { ...server.chat.info, open: false, open_again_at: "2030-01-07T08:00:00Z" };
  server.chat.setStatus({ open: false, open_again_at: "2030-01-07T08:00:00Z", alerted: true, agent: null });
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("Water is pouring through the ceiling");
  const notice = page.locator(".notice");
  await expect(notice).toContainText("Thanks, Maria. We got your message. We'll notify our team right away.");
  await expect(notice).not.toContainText("away right now");
  await expect(page.locator(".who")).not.toContainText("Back Monday");

  server.chat.setStatus({ can_notify: false });
  await expect(notice).toContainText("We may not see this right away.");
  await expect(page.getByText("We'll notify our team")).toHaveCount(0);
  server.chat.setStatus({ claimed: true });
  await expect(notice).toContainText("Someone on our team is on it.");
  server.chat.addAgentReply("");
  await expect(page.locator(".agent .bubble")).toContainText("this reply goes only to your phone");
});

test("auto-reply is labeled and does not count as a reply", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("My sink is leaking", false, "Ada");
  const notice = page.locator(".notice");
  await expect(notice).toHaveText("Thanks, Ada. We got your message.");
  server.chat.addAutoReply("We are closed now.");
  await expect(page.locator(".auto")).toContainText("Auto-replyWe are closed now.");
  await expect(notice).toHaveText("Thanks, Ada. We got your message.");
  await expect(page.locator(".visitor .meta")).toContainText("Sent");

  await page.getByRole("button", { name: "Minimize chat" }).first().click();
  server.chat.addAutoReply("Sorry for the wait.");
  server.chat.addAgentReply("On my way");
  await expect(page.getByRole("button", { name: /1 new/ })).toBeVisible();
});

test("safety advice stays in view until a person replies", async ({ page, server, visitor }) => {
  await page.setViewportSize({ width: 360, height: 400 });
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("I smell gas");
  await expect(page.locator(".visitor .meta")).toContainText("Sent");
  server.chat.addAutoReply("Get outside and call 911.");
  server.chat.setStatus({ safety_seq: 2 });
  server.chat.addAutoReply("We are closed now. ".repeat(30));
  await expect(page.getByText("We are closed now.")).toBeInViewport();
  await expect(page.getByText("call 911")).toBeInViewport({ ratio: 1 });
  server.chat.addAgentReply("On my way");
  await expect(page.getByRole("log")).toContainText("call 911");
});

test("message field keeps its width above a phone's keyboard", async ({ page, server, visitor }) => {
  await page.setViewportSize({ width: 360, height: 400 });
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("Hello");
  const field = page.locator(".composer textarea");
  for (const text of ["", "Can you come on Friday?"]) {
    await field.fill(text);
    expect((await field.boundingBox())?.width).toBeGreaterThan(300);
  }
});

test("one tap makes a waiting chat urgent, and the widget says so once", { tag: "@quick" }, async ({
  page,
  server,
  visitor,
}) => {
  server.chat.contact.offer_urgent_in_s = 1;
  await page.goto(`${server.url}/demo`);
  const firstRead = page.waitForResponse(/contact$/);
  await visitor.startChat("My hallway is a river");
  await firstRead;
  const button = page.getByRole("button", { name: "This is an emergency" });
  await visitor.composer.fill("12 Elm");
  await expect(button).toBeHidden();
  server.chat.contact.offer_urgent_in_s = 0;
  await visitor.waitFor(button);
  await button.click();
  await expect.poll(() => server.chat.log.at(-1)?.body).toBe("This is an emergency");
  server.chat.setStatus({ alerted: true, agent: null });
  await expect(button).toBeHidden();
  await expect(page.getByText("notify our team")).toHaveCount(1);
  await expect(visitor.composer).toHaveValue("12 Elm");
});

test("a customer can say that a guessed emergency can wait", async ({ page, server, visitor }) => {
  server.chat.contact.offer_can_wait = true;
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("Water leak at the garden hose");
  server.chat.setStatus({ alerted: true, agent: null });
  const button = page.getByRole("button", { name: "It can wait" });
  await expect(button).toBeEnabled();
  await button.press("Enter");
  await expect(visitor.composer).toBeFocused();
  await expect.poll(() => server.chat.log.at(-1)?.body).toBe("It can wait");
  server.chat.setStatus({ alerted: false, agent: null });
  await expect(button).toBeHidden();
});

test("a possible hazard can be called off only as a misunderstanding", async ({ page, server, visitor }) => {
  server.chat.contact.offer_no_danger = true;
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("Do you do smoke testing?");
  server.chat.setStatus({ alerted: true, agent: null });
  await expect(page.getByText("Did we misunderstand?")).toBeVisible();
  await expect(page.getByRole("button", { name: "It can wait" })).toBeHidden();

  await page.getByRole("button", { name: "There's no danger" }).click();
  await expect
    .poll(() => server.chat.received.at(-1))
    .toMatchObject({ type: "send", body: "There's no danger", not_urgent: true });
});

test("after hours, Save is the only filled button, with one way to say it's urgent", async ({
  page,
  server,
  visitor,
}) => {
  Object.assign(server.chat.info, { open: false, contact_first: false, answers_by: ["text"] });
  server.chat.setStatus({ open: false, agent: null });
  server.chat.contact.offer_urgent_in_s = 0;
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  await visitor.sendFirstMessage("How much is a new water heater?");

  await expect(page.getByRole("button", { name: "This is an emergency" })).toBeVisible();
  await expect(page.getByLabel("This is urgent")).toBeHidden();
  await expect(visitor.contactForm.locator("input,button").last()).toHaveText("Save");
  await page.mouse.move(0, 0);
  const filled = await visitor.panel.getByRole("button").evaluateAll((buttons) => {
    const isFilled = (button: Element) => getComputedStyle(button).backgroundColor !== "rgba(0, 0, 0, 0)";
    return buttons.filter(isFilled).map((button) => button.textContent);
  });
  expect(filled).toEqual(["Save"]);
});

for (const viewport of [
  { width: 360, height: 740 },
  { width: 1280, height: 800 },
]) {
  test(`after hours, the question stays in view above the form at ${viewport.width} px`, async ({
    page,
    server,
    visitor,
  }) => {
    const text_terms = {
      terms_url: "https://shop.example/terms",
      privacy_url: "https://shop.example/privacy",
    };
    const texts = { answers_by: ["text"], sms_consent_required: true, sms_opt_in_only: true, text_terms };
    Object.assign(server.chat.info, { open: false, contact_first: false, ...texts });
    server.chat.setStatus({ open: false, agent: null });
    server.chat.contact.offer_urgent_in_s = 0;
    await page.setViewportSize(viewport);
    await page.goto(`${server.url}/demo`);
    await visitor.open();
    await visitor.sendFirstMessage("How much is a new water heater?");
    const emergency = server.chat.info.emergency_phone?.text ?? "us";
    server.chat.addAutoReply(
      `We're closed right now. We reopen tomorrow at 8:00 AM. If it can't wait, call ${emergency}.`,
    );

    await expect(page.locator(".auto")).toBeVisible();
    await expect(page.getByRole("button", { name: "Save" })).toBeInViewport({ ratio: 1 });
    await expect(page.locator(".visitor .bubble")).toBeInViewport({ ratio: 1 });
  });
}

test("header follows closing time, and promises nothing if no one can be notified", async ({
  page,
  server,
  visitor,
}) => {
  const header = page.locator(".who");
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  await expect(header).toContainText("Usually replies");

  server.chat.info.can_notify = false;
  await visitor.waitFor(header.getByText("Leave us a message"));
  await expect(header.locator(".dot.on")).toHaveCount(0);

  server.chat.info.open = false;
  await visitor.waitFor(header.getByText("We're away right now"));
});

test("after hours, a reply replaces the away message with its author's name", async ({
  page,
  server,
  visitor,
}) => {
  server.chat.info.emergency_phone = PHONE;
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("My faucet drips");
  server.chat.setStatus({ open: false, agent: "Dana" });
  await expect(page.locator(".notice").first()).toContainText("We're away right now");

  server.chat.addAgentReply("I can come at ten");
  await expect(page.locator(".who p")).toHaveText("Dana");
  await expect(page.getByText("We're away right now")).toHaveCount(0);
  await expect(page.locator(".notice a[href^='tel:']")).toBeVisible();
});
