/** Numbers keep their digit order in every language, and phone numbers become links. */
import type { Locator } from "@playwright/test";
import { pageWithWidget } from "../host-pages.ts";
import { expect, test } from "../widget-fixtures.ts";

const NUMBER = "+1 415 555 0142";

/** Returns digits and plus signs in rendered order: top to bottom, left to right. */
const digitsInVisualOrder = (container: Locator) =>
  container.evaluate((element) => {
    const chars: { char: string; box: DOMRect }[] = [];
    const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      for (const { 0: char, index } of (texts.currentNode.textContent ?? "").matchAll(/[+\d]/g)) {
        const range = new Range();
        range.setStart(texts.currentNode, index);
        range.setEnd(texts.currentNode, index + 1);
        chars.push({ char, box: range.getBoundingClientRect() });
      }
    }
    chars.sort((a, b) => a.box.top - b.box.top || a.box.left - b.box.left);
    return chars.map(({ char }) => char).join("");
  });

test("numbers read left to right in Arabic", async ({ page, server, site, visitor }) => {
  const sentence = `اتصل بنا على ${NUMBER} من فضلك`;
  server.appearance.locale = "ar";
  server.chat.info.greeting = sentence;
  server.chat.info.emergency_phone = { text: NUMBER, uri: "tel:+14155550142" };
  await page.setViewportSize({ width: 360, height: 640 });
  site.addPage("/", pageWithWidget(server));
  await page.goto(site.url);
  await visitor.open();
  await expect(page.locator(".hello bdi")).toHaveText(NUMBER);
  await page.locator("#name").fill("Maria");
  await page.locator("#phone").fill(NUMBER);
  await visitor.sendFirstMessage(sentence);
  expect(await digitsInVisualOrder(page.locator(".notice a"))).toBe("+14155550142");
  server.chat.addAgentReply(sentence);
  for (const selector of [".hello", ".visitor .bubble", ".agent .bubble"]) {
    expect(await digitsInVisualOrder(page.locator(selector)), selector).toBe("+14155550142");
  }
});

test("links in replies skip other numbers, and phone numbers don't wrap", async ({
  page,
  server,
  visitor,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto(`${server.url}/demo`);
  await visitor.startChat(`I am on ${NUMBER}`);
  await expect(page.locator(".who")).toContainText("Dana");
  const replies = [
    `What is your address? Call ${NUMBER}.`,
    "(415) 555-2671",
    "+49 (0)30 1234567",
    "https://shop.example/4155550142",
    "Book at www.oak.example/book, ZIP 94601-1234",
    "On 2026-12-28 10:30 or 28.12.2026, for 1 250.00. Pay to DE89 3704 0044 0532 0130 00, quote INV-202612345 to ann4155550142@example.com",
  ];
  for (const reply of replies) {
    server.chat.addAgentReply(reply);
  }
  await expect(page.locator(".agent .bubble")).toHaveText(replies);
  await expect(page.locator(".bubble").last().locator("bdi")).toContainText([
    "DE89 3704",
    "INV-2026",
    "ann4155550142@example.com",
  ]);
  const links = await visitor.log
    .getByRole("link")
    .evaluateAll((anchors) =>
      anchors.map((anchor) => [anchor.getAttribute("href"), anchor.getClientRects().length]),
    );
  expect(links.slice(0, 3)).toEqual([
    ["tel:+14155550142", 1],
    ["tel:4155552671", 1],
    ["tel:+49301234567", 1],
  ]);
  expect(links.slice(3).map(([href]) => href)).toEqual([
    "https://shop.example/4155550142",
    "https://www.oak.example/book",
    "mailto:ann4155550142@example.com",
  ]);
});
