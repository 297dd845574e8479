/** The widget, link page, and admin panel in WebKit, against real servers. */
import { test as base, expect } from "../full-stack/harness.ts";
import { waitForSmsLink } from "../full-stack/helpers.ts";
import { type WebKit, withWebKit } from "./webdriver.ts";

const test = base.extend<{ customer: WebKit; owner: WebKit }>({
  customer: ({ harness: _ }, use) => withWebKit(use),
  owner: ({ harness: _ }, use) => withWebKit(use),
});

const PAGES = {
  "/reports": "Reports",
  "/notifications": "Mobile Notifications",
  "/business": "Business",
  "/team": "Team",
  "/integrations": "Integrations",
  "/health": "Health",
};

test("owner replies to a customer from the SMS link and the admin panel", async ({
  harness,
  customer,
  owner,
}) => {
  const { chat, admin, email, password } = harness.config;

  await test.step("widget", async () => {
    await customer.goto(`${chat}/demo`);
    await customer.click(".at > button");
    await customer.type("#name", "Maria");
    await customer.type("#body", "The faucet drips");
    await customer.click(".box button.primary");
    await customer.type("#phone", "4155550101");
    await customer.click(".question button.primary");
    await customer.waitFor(".reach", "0101");
    await customer.click(".reach button");
    await customer.waitFor("#phone");
    expect(await customer.isVisible(".reach"), "the prompt replaces the saved number").toBe(false);
    await customer.click(".question button", "Cancel");
    await customer.waitFor(".reach", "0101");
  });

  await test.step("link page", async () => {
    await owner.goto(await waitForSmsLink(harness, "Maria: The faucet drips"));
    await owner.click("button", "Open chat");
    await owner.type("#body", "Does noon work?");
    await owner.click("button.send");
    await customer.waitFor(".bubble", "Does noon work?");
    await customer.type(".box textarea", "Noon is fine");
    await customer.click(".box button.primary");
    await owner.waitFor("body", "Noon is fine");
  });

  await test.step("admin panel", async () => {
    await owner.goto(admin);
    await owner.type("input[autocomplete~=username]", email);
    await owner.type("input[type=password]", password);
    await owner.click("button[type=submit]", "Log in");
    await owner.click("nav a", "Maria");
    await owner.waitFor("[role=log]", "Noon is fine");
    await owner.type("textarea", "See you then");
    await owner.click("button", "Send");
    await customer.waitFor(".bubble", "See you then");
    for (const [path, title] of Object.entries(PAGES)) {
      await owner.goto(admin + path);
      await owner.waitFor("h1", title);
      expect(await owner.evaluate("return document.documentElement.scrollWidth <= innerWidth"), path).toBe(
        true,
      );
    }
  });
});
