/** Assertions shared by all React test sites. */
import type { Page } from "@playwright/test";
import type { FakeServer } from "../fake/server.ts";
import { expect, type Visitor } from "../widget-fixtures.ts";

interface Fixtures {
  page: Page;
  /** The chat server. */
  server: FakeServer;
  visitor: Visitor;
}

/** The site's home page must link to "About", which links back to "Shop". */
export async function expectChatSurvivesNavigation(
  { page, server, visitor }: Fixtures,
  url: string,
): Promise<void> {
  const errors: string[] = [];
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) {
      errors.push(message.text());
    }
  });
  page.on("pageerror", (error) => errors.push(error.message));

  const html = await (await fetch(url)).text();
  expect(html, "the page is server-rendered").toContain("<h1>Shop</h1>");
  expect(html, "the chat isn't server-rendered").not.toMatch(
    /deskbell-chat|<script[^>]+src="[^"]*widget\.js/,
  );

  await page.goto(url);
  await visitor.startChat("Do you sell taps?");
  await expect(page.locator(".who")).toContainText("Dana");
  server.chat.addAgentReply("Yes, all kinds.");
  await visitor.composer.fill("Then I");
  await page.evaluate("window.sameDocument = true");

  await page.getByRole("link", { name: "About" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("About");
  await expect(visitor.panel).toBeVisible();
  await expect(page.locator(".bubble")).toHaveText(["Do you sell taps?", "Yes, all kinds."]);
  await expect(visitor.composer).toHaveValue("Then I");
  await page.goBack();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Shop");
  await expect(visitor.composer).toHaveValue("Then I");

  expect(await page.evaluate("window.sameDocument")).toBe(true);
  await expect(page.locator("deskbell-chat")).toHaveCount(1);
  const loaderRequests = server.requests.filter((request) => request === "GET /widget.js");
  expect(loaderRequests.length).toBe(1);
  expect(server.chat.received.filter(({ type }) => type === "hello").length).toBe(1);
  expect(errors).toEqual([]);
}
