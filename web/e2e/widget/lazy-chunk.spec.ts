/** The widget chunk that loads when the visitor starts typing. */
import { expect, test } from "../fixtures.ts";

const LAZY_CHUNK = "**/widget/later-*";

test.beforeEach(async ({ page, server }) => {
  Object.assign(server.chat.info, { contact_first: false, answers_by: ["text"] });
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
});

test("chunk is fetched on the first keystroke", async ({ page, server, visitor }) => {
  await visitor.open();
  await expect(page.getByLabel("This is urgent")).toBeVisible();
  expect(server.requests.join()).not.toContain("/widget/later-");
  await page.keyboard.type("M");
  await expect.poll(() => server.requests.join()).toContain("/widget/later-");
});

test("chat works without the chunk and upgrades when it loads", async ({ page, server, visitor }) => {
  await page.route(LAZY_CHUNK, (route) => route.abort());
  await visitor.open();
  await visitor.sendFirstMessage();
  await expect.poll(() => server.chat.log.length).toBe(1);
  server.chat.addAgentReply("See https://harbor.example");
  await expect(visitor.log).toContainText("See https://harbor.example");
  await visitor.send("Thanks");
  await expect.poll(() => server.chat.log.length).toBe(3);
  await expect(visitor.contactForm).toBeHidden();

  await page.unroute(LAZY_CHUNK);
  await visitor.waitFor(visitor.contactForm);
  await expect(visitor.log.getByRole("link")).toHaveAttribute("href", "https://harbor.example");
  await expect(visitor.composer).toBeFocused();
});

test("phone field is hidden until the carrier consent text loads", async ({ page, server, visitor }) => {
  const text_terms = { terms_url: `${server.url}/terms`, privacy_url: `${server.url}/privacy` };
  Object.assign(server.chat.info, { contact_first: true, text_terms });
  await page.route(LAZY_CHUNK, (route) => route.abort());
  await visitor.open();
  await expect(page.getByLabel("This is urgent")).toBeVisible();
  await expect(page.locator("#phone")).toHaveCount(0);
  await visitor.sendFirstMessage();

  await page.unroute(LAZY_CHUNK);
  await visitor.waitFor(visitor.contactForm);
  await expect(page.locator("#phone")).toHaveAccessibleDescription(/agree to text messages/);
  await visitor.submitPhone();
  await expect.poll(() => server.chat.contactChanges).toMatchObject([{ agrees_to_texts: true }]);
});
