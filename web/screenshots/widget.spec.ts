/** The chat widget on the demo's website. */
import { expect, type Page, test } from "@playwright/test";
import { Visitor } from "../e2e/widget-fixtures.ts";
import { CHAT_URL, Demo, PHONE_SCREEN, saveScreenshot } from "./demo.ts";
import { drawPhones, screenshotHtml, threadHtml } from "./drawing.ts";

async function openWidget(page: Page): Promise<Visitor> {
  await page.goto(`${CHAT_URL}/demo`);
  const customer = new Visitor(page);
  await customer.open();
  return customer;
}

async function replyFromPanel(demo: Demo, customer: Visitor, body: string): Promise<void> {
  await expect(customer.page.locator(".meta").last()).toContainText(/\d/);
  await demo.reply(body);
  await expect(customer.log).toContainText(body);
}

test.describe("on a desktop", () => {
  test.use({ viewport: { width: 1_200, height: 860 } });

  test("a conversation", async ({ page, request }) => {
    const demo = await Demo.logIn(request);
    await demo.stayOpen();
    const customer = await openWidget(page);

    await customer.sendFirstMessage("My kitchen faucet drips. Can you come today?");
    await page.locator("#consent").check();
    await customer.submitPhone("(415) 555-0127", "Maria");
    await replyFromPanel(demo, customer, "Sure! We can be there in two hours. Does that work?");
    await customer.send("That's perfect. I'm at 14 Elm Street.");
    await expect(page.locator(".meta").last()).toContainText(/Sent|Seen/);
    await replyFromPanel(demo, customer, "Great, you're all set. See you soon.");
    await saveScreenshot(page, "chat");
  });
});

test.describe("on a phone", () => {
  test.use({ viewport: PHONE_SCREEN, hasTouch: true, isMobile: true });

  test("a first message", async ({ page, request }) => {
    await (await Demo.logIn(request)).stayOpen();
    await openWidget(page);
    await page.locator("#body").fill("Our water heater stopped working this morning.");
    await saveScreenshot(page, "phone");
  });

  test("in Arabic", async ({ page, request }) => {
    const demo = await Demo.logIn(request);
    await demo.stayOpen();
    await demo.useDefaultGreeting();
    await page.route(`${CHAT_URL}/demo`, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replace('lang="en"', 'lang="ar"') });
    });
    const customer = await openWidget(page);

    await customer.sendFirstMessage("مرحبًا، هل يمكنكم إصلاح صنبور المطبخ اليوم؟");
    await expect(customer.contactForm).toBeVisible();
    await replyFromPanel(demo, customer, "بالتأكيد! هل تناسبك الساعة الثانية؟");
    await saveScreenshot(page, "arabic");
  });

  test("a chat, its text, and the reply", async ({ page, request }) => {
    const phone = await (await Demo.logIn(request)).startShift();
    await page.setViewportSize({ ...PHONE_SCREEN, height: 600 });
    const customer = await openWidget(page);
    const question = "Hi, my kitchen sink won't drain. Can someone come today?";
    const reply = "We can be there at 3. What's your address?";

    await page.locator("#name").fill("Maria");
    await page.locator("#body").fill(question);
    const writing = await page.screenshot();
    await customer.sendFirstMessage(question);
    await customer.contactForm.locator("#phone").fill("(415) 555-0128");
    await page.locator("#consent").check();
    await customer.contactForm.locator("button.primary").click();

    await phone.waitForText("Maria");
    await phone.send(reply);
    await expect(customer.log).toContainText(reply);
    const reading = await page.screenshot({ animations: "disabled" });

    await drawPhones(page, "text-and-reply", {
      "1. A customer writes": screenshotHtml(writing),
      "2. You get a text, and reply": `<h3>Deskbell</h3>${threadHtml(phone.screen)}`,
      "3. Your reply arrives": screenshotHtml(reading),
    });
  });
});
