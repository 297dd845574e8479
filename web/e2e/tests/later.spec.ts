/** The widget chunk that loads when the visitor starts typing. */
import { expect, test } from "../fixtures.ts";

const PART = "**/widget/later-*";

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
  await page.route(PART, (route) => route.abort());
  await visitor.open();
  await visitor.writeFirst();
  await expect.poll(() => server.chat.log.length).toBe(1);
  server.chat.agentSays("See https://harbor.example");
  await expect(visitor.log).toContainText("See https://harbor.example");
  await visitor.say("Thanks");
  await expect.poll(() => server.chat.log.length).toBe(3);
  await expect(visitor.question).toBeHidden();

  await page.unroute(PART);
  await visitor.waitFor(visitor.question);
  await expect(visitor.log.getByRole("link")).toHaveAttribute("href", "https://harbor.example");
  await expect(visitor.composer).toBeFocused();
});

test("phone field is hidden until the carrier consent text loads", async ({ page, server, visitor }) => {
  const text_terms = { terms_url: `${server.url}/terms`, privacy_url: `${server.url}/privacy` };
  Object.assign(server.chat.info, { contact_first: true, text_terms });
  await page.route(PART, (route) => route.abort());
  await visitor.open();
  await expect(page.getByLabel("This is urgent")).toBeVisible();
  await expect(page.locator("#phone")).toHaveCount(0);
  await visitor.writeFirst();

  await page.unroute(PART);
  await visitor.waitFor(visitor.question);
  await expect(page.locator("#phone")).toHaveAccessibleDescription(/agree to text messages/);
  await visitor.leaveNumber();
  await expect.poll(() => server.chat.changes).toMatchObject([{ agrees_to_texts: true }]);
});
