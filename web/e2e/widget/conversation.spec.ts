import { expect, test } from "../widget-fixtures.ts";

test.beforeEach(({ page, server }) => page.goto(`${server.url}/demo`));

test("first message includes the visitor's details, and the reply appears", { tag: "@quick" }, async ({
  server,
  visitor,
  page,
}) => {
  await visitor.startChat();
  await expect
    .poll(() => server.chat.started)
    .toMatchObject({
      name: "Maria",
      phone: "(415) 555-2671",
      locale: "en",
      page_url: `${server.url}/demo`,
    });
  await expect(page.locator(".who")).toContainText("Dana");
  server.chat.sendAgentTyping();
  await expect(page.locator(".typing")).toBeVisible();
  server.chat.addAgentReply("We are on our way.");
  await expect(visitor.log).toContainText("We are on our way.");
  await expect(page.locator(".typing")).toBeHidden();
  server.chat.markSeenByAgent();
  await expect(page.locator(".meta").first()).toContainText("Seen");
  await page.keyboard.press("Shift");
  await expect.poll(() => server.chat.received).toContainEqual({ type: "seen", seq: 2 });
});

test("messages and typing indicators are sent over the socket", { tag: "@quick" }, async ({
  server,
  visitor,
  page,
}) => {
  await visitor.startChatAndWaitForAgent();
  await visitor.composer.fill("One more thing");
  await page.getByRole("button", { name: "Send" }).click();
  await expect.poll(() => server.chat.log.map(({ body }) => body)).toContain("One more thing");
  expect(server.chat.received.map(({ type }) => type)).toEqual(["hello", "typing", "send"]);
  await expect(page.locator(".meta").last()).toContainText("Sent");
});

test("urgent flag works in the form and composer, and applies to one message", { tag: "@quick" }, async ({
  server,
  visitor,
  page,
}) => {
  await visitor.startChat("The cellar is full of water", true);
  await expect.poll(() => server.chat.started).toHaveProperty("urgent", true);
  await expect(page.locator(".who")).toContainText("Dana");
  const urgentCheckbox = page.getByLabel("This is urgent");
  await urgentCheckbox.click();
  await expect(urgentCheckbox).toBeChecked();
  await expect(visitor.composer, "the keyboard stays up").toBeFocused();
  await expect(page.locator(".hint")).toHaveText("We'll notify our team right away.");
  await visitor.send("The water is rising");
  await expect(urgentCheckbox).not.toBeChecked();
  await visitor.send("Thank you");
  await expect(page.locator(".bubble")).toHaveCount(3);
  await expect
    .poll(() => server.chat.received.filter(({ type }) => type === "send"))
    .toMatchObject([{ body: "The water is rising", urgent: true }, { body: "Thank you" }]);
  expect(server.chat.received.filter((frame) => "urgent" in frame).length).toBe(1);
});

test("partly filled form survives closing the widget", async ({ visitor, page }) => {
  await visitor.open();
  await page.locator("#name").fill("Maria");
  await page.getByRole("button", { name: "Use email instead" }).click();
  await page.locator("#email").fill("maria@exam");
  await page.locator("#body").fill("My sink");
  await page.keyboard.press("Escape");
  await visitor.open();
  await expect(page.locator("#name")).toHaveValue("Maria");
  await expect(page.locator("#email")).toHaveValue("maria@exam");
  await expect(page.locator("#body")).toHaveValue("My sink");
});

test("urgent checkbox is hidden when disabled", async ({ server, visitor, page }) => {
  server.chat.info = { ...server.chat.info, urgent_allowed: false };
  await visitor.startChatAndWaitForAgent();
  await expect(page.getByLabel("This is urgent")).toBeHidden();
});

test("incomplete form shows errors and focuses the first invalid field", async ({ visitor, page }) => {
  await visitor.open();
  await expect(page.locator("#name")).toBeVisible();
  await page.locator("button.primary").click();
  await expect(page.locator("#name")).toBeFocused();
  await expect(page.locator("#body-problem")).toHaveText("Please enter a message.");
  await expect(page.locator("#name-problem")).toHaveText("Please enter your name.");
  await page.locator("#body").fill("Help");
  await page.locator("#name").pressSequentially("Ma");
  await expect(page.locator("#name"), "the error clears once the field is fixed").toHaveAttribute(
    "aria-invalid",
    "false",
  );
  await expect(page.locator("#name-problem")).toBeEmpty();
  await expect(page.locator("#phone-problem")).toHaveText("Please enter your full phone number.");
  await page.getByRole("button", { name: "Use email instead" }).click();
  await page.locator("#email").fill("maria");
  await page.locator("button.primary").click();
  await expect(page.locator("#email")).toBeFocused();
});

test("phone field accepts non-Latin digits and extra text", async ({ server, visitor, page }) => {
  await visitor.open();
  await page.locator("#name").fill("Mariam");
  await page.locator("#phone").fill("٠٥٠–١٢٣٤٥٦٧ بعد الخامسة");
  await page.locator("#body").fill("Help");
  await page.locator("button.primary").click();
  await expect.poll(() => server.chat.log.map(({ body }) => body)).toEqual(["Help"]);
});

test("number without an area code is flagged once, then accepted", async ({ server, visitor, page }) => {
  await visitor.open();
  await page.locator("#body").fill("Help");
  const phoneError = page.locator("#phone-problem");
  for (const typed of ["12345", "555-0101"]) {
    await page.locator("#phone").fill(typed);
    await page.locator("button.primary").click();
    await expect(phoneError).toHaveText("Please enter your full phone number.");
  }
  await page.locator("#name").fill("Maria");
  await expect(phoneError, "the error stays until the number is edited or resubmitted").not.toBeEmpty();
  expect(server.chat.started).toBeNull();
  await page.locator("button.primary").click();
  await expect.poll(() => server.chat.started).toMatchObject({ phone: "555-0101" });
});

test("email field accepts a pasted address with surrounding text", async ({ server, visitor, page }) => {
  await visitor.open();
  await page.locator("#name").fill("Ada");
  await page.getByRole("button", { name: "Use email instead" }).click();
  await page.locator("#email").fill("Ada Miller <ada@example.com> (work)");
  await page.locator("#body").fill("Help");
  await page.locator("button.primary").click();
  await expect.poll(() => server.chat.log.map(({ body }) => body)).toEqual(["Help"]);
});

test("rejected details return to the form with the message", async ({ server, visitor, page }) => {
  server.rejections.push({
    status: 422,
    body: { code: "invalid_body", errors: [{ pointer: "/phone", message: "?" }] },
  });
  await visitor.open();
  await page.locator("#name").fill("Maria");
  await page.locator("#phone").fill("415 555 0000");
  await page.locator("#body").fill("Help");
  await page.locator("button.primary").click();
  await expect(page.locator("#phone-problem")).toHaveText("Please enter your full phone number.");
  await expect(page.locator("#body")).toHaveValue("Help");
  await visitor.reload();
  for (const [field, typed] of [
    ["#name", "Maria"],
    ["#phone", "415 555 0000"],
    ["#body", "Help"],
  ] as const) {
    await expect(page.locator(field)).toHaveValue(typed);
  }
});

test("new replies keep the scroll position and offer a jump button", async ({ server, visitor, page }) => {
  await visitor.startChat();
  for (let i = 0; i < 20; i += 1) {
    server.chat.addAgentReply(`Line ${i}`);
  }
  await expect(page.locator(".bubble")).toHaveCount(21);
  await page.keyboard.press("Shift");
  await expect.poll(() => server.chat.received).toContainEqual({ type: "seen", seq: 21 });
  const scroller = page.locator(".stage .scroll");
  await scroller.evaluate((element) => element.scrollTo(0, 0));
  await expect(page.locator(".latest")).toHaveText("Jump to latest");
  server.chat.addAgentReply("And another");
  await expect(page.locator(".latest")).toHaveText("1 new");
  expect(await scroller.evaluate((element) => element.scrollTop)).toBe(0);
  await page.locator(".latest").click();
  await expect(page.getByText("And another")).toBeInViewport();
  await expect(page.locator(".latest")).toBeHidden();
});

test("closed widget shows the unread count", async ({ server, visitor, page }) => {
  await visitor.startChatAndWaitForAgent();
  await page.keyboard.press("Escape");
  server.chat.addAgentReply("Are you there?");
  server.chat.addAgentReply("Hello?");
  await expect(visitor.button.locator("b")).toHaveText("2");
  await expect(visitor.button).toHaveAccessibleName("Chat with us, 2 new");
  await visitor.open();
  await expect(visitor.button.locator("b")).toBeHidden();
  await page.keyboard.press("Escape");
  await expect(visitor.button.locator("b")).toBeHidden();
});

test("replies missed while disconnected play a sound on reconnect", async ({ server, visitor, page }) => {
  await page.addInitScript(() => {
    const tones: string[] = [];
    class AudioContext {
      constructor() {
        tones.push("tone");
      }
    }
    Object.assign(window, { tones, AudioContext });
  });
  await page.clock.install();
  await page.reload();
  await visitor.startChatAndWaitForAgent();
  await page.getByRole("button", { name: "Turn sound on" }).click();
  expect(await page.evaluate("tones")).toEqual(["tone"]);
  await page.clock.runFor(2_000);
  server.chat.closeSockets(1012);
  server.chat.addAgentReply("Are you there?");
  server.chat.addAgentReply("Hello?");
  await visitor.waitFor(page.getByText("Hello?"));
  expect(await page.evaluate("tones")).toEqual(["tone", "tone"]);
});

test("draft and conversation survive a reload", { tag: "@quick" }, async ({ server, visitor, page }) => {
  await visitor.startChat();
  server.chat.addAgentReply("Which street?");
  await expect(visitor.log).toContainText("Which street?");
  await visitor.composer.fill("It is Dock Str");
  await visitor.reload();
  await expect(visitor.composer).toHaveValue("It is Dock Str");
  await expect(page.locator(".bubble")).toHaveCount(2);
});

test("ended chat shows a notice, and a new message reopens it", async ({ server, visitor, page }) => {
  await visitor.startChatAndWaitForAgent();
  server.chat.setStatus({ closed: true });
  await expect(page.getByText("This chat has ended.")).toBeVisible();
  await visitor.send("One more question");
  server.chat.setStatus({ closed: false });
  await expect(page.getByText("This chat has ended.")).toBeHidden();
});

test("unavailable conversation falls back to the new chat form", async ({ server, visitor, page }) => {
  await visitor.startChatAndWaitForAgent();
  server.chat.closeSockets(4401);
  await expect(page.getByText("Your previous chat is no longer available.")).toBeVisible();
  await expect(page.locator("#name")).toHaveValue("Maria");
});

test("each reply keeps its author's name when the chat is reassigned", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.startChatAndWaitForAgent();

  for (const agent of ["Dana", "Leo", null]) {
    server.chat.setStatus({ agent });
    server.chat.addAgentReply("Hello");
  }
  server.chat.setStatus({ agent: "Mia" });

  await expect(page.locator(".who")).toContainText("Mia");
  await expect(page.locator(".agent .meta bdi")).toHaveText(["Dana", "Leo", "Harbor Plumbing"]);
});
