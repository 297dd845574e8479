/** Numbers keep their digit order in every language, and phone numbers become links. */
import type { Locator } from "@playwright/test";
import { expect, test } from "../fixtures.ts";
import { withChat } from "../website.ts";

const NUMBER = "+1 415 555 0142";

/** Returns digits and plus signs in rendered order: top to bottom, left to right. */
const asSeen = (within: Locator) =>
  within.evaluate((element) => {
    const signs: { sign: string; box: DOMRect }[] = [];
    const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      for (const { 0: sign, index } of (texts.currentNode.textContent ?? "").matchAll(/[+\d]/g)) {
        const range = new Range();
        range.setStart(texts.currentNode, index);
        range.setEnd(texts.currentNode, index + 1);
        signs.push({ sign, box: range.getBoundingClientRect() });
      }
    }
    signs.sort((a, b) => a.box.top - b.box.top || a.box.left - b.box.left);
    return signs.map(({ sign }) => sign).join("");
  });

test("numbers read left to right in Arabic", async ({ page, server, site, visitor }) => {
  const sentence = `اتصل بنا على ${NUMBER} من فضلك`;
  server.look.locale = "ar";
  server.chat.info.greeting = sentence;
  server.chat.info.emergency_phone = { text: NUMBER, uri: "tel:+14155550142" };
  await page.setViewportSize({ width: 360, height: 640 });
  site.page("/", withChat(server));
  await page.goto(site.url);
  await visitor.open();
  await expect(page.locator(".hello bdi")).toHaveText(NUMBER);
  await page.locator("#name").fill("Maria");
  await page.locator("#phone").fill(NUMBER);
  await visitor.writeFirst(sentence);
  expect(await asSeen(page.locator(".notice a"))).toBe("+14155550142");
  server.chat.agentSays(sentence);
  for (const part of [".hello", ".visitor .bubble", ".agent .bubble"])
    expect(await asSeen(page.locator(part)), part).toBe("+14155550142");
});

test("phone numbers in replies become unbroken links, and other numbers don't", async ({
  page,
  server,
  visitor,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto(`${server.url}/demo`);
  await visitor.begin(`I am on ${NUMBER}`);
  await expect(page.locator(".who")).toContainText("Dana");
  const answers = [
    `What is your address? Call ${NUMBER}.`,
    "(415) 555-2671",
    "+49 (0)30 1234567",
    "https://shop.example/4155550142",
    "On 2026-12-28 10:30 or 28.12.2026, for 1 250.00. Pay to DE89 3704 0044 0532 0130 00, quote INV-202612345 to ann4155550142@example.com",
  ];
  for (const answer of answers) server.chat.agentSays(answer);
  await expect(page.locator(".agent .bubble")).toHaveText(answers);
  await expect(page.locator(".bubble").last().locator("bdi")).toContainText([
    "DE89 3704",
    "INV-2026",
    "ann4155550142@example.com",
  ]);
  const links = await visitor.log
    .getByRole("link")
    .evaluateAll((all) => all.map((one) => [one.getAttribute("href"), one.getClientRects().length]));
  expect(links.slice(0, 3)).toEqual([
    ["tel:+14155550142", 1],
    ["tel:4155552671", 1],
    ["tel:+49301234567", 1],
  ]);
  expect(links.slice(3).map(([href]) => href)).toEqual(["https://shop.example/4155550142"]);
});
