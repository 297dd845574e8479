/** Widget test fixtures: a fake chat-api, a cross-origin website, and a `Visitor` page object. */

import { expect, type Locator, type Page } from "@playwright/test";
import type { FakeChat } from "./fake/chat.ts";
import { FakeServer } from "./fake/server.ts";
import { test as base } from "./fixed-date.ts";

const quickExpect = expect.configure({ timeout: 500 });

export class Visitor {
  readonly button: Locator;
  readonly panel: Locator;
  readonly log: Locator;
  readonly composer: Locator;
  readonly contactForm: Locator;
  /** The line that says how the visitor will get a reply. */
  readonly replyChannelHint: Locator;

  constructor(readonly page: Page) {
    this.button = page.locator("deskbell-chat .at > button");
    this.panel = page.getByRole("dialog");
    this.log = page.getByRole("log");
    this.composer = page.locator(".composer textarea");
    this.contactForm = page.locator("form.question");
    this.replyChannelHint = page.locator(".reach p");
  }

  async open(): Promise<void> {
    await this.button.click();
    await expect(this.panel).toBeVisible();
  }

  /** Reloads the page and expects the widget to stay open. */
  async reload(): Promise<void> {
    await this.page.reload();
    await expect(this.panel).toBeVisible();
  }

  /** Fills in the form and sends the first message. */
  async startChat(
    body = "My sink is leaking, can you come today?",
    urgent = false,
    name = "Maria",
  ): Promise<void> {
    await this.open();
    await this.page.locator("#name").fill(name);
    await this.page.locator("#phone").fill("(415) 555-2671");
    await this.page.locator("#body").fill(body);
    if (urgent) {
      await this.page.getByLabel("This is urgent").check();
    }
    await this.page.locator("button.primary").click();
    await expect(this.composer).toBeVisible();
  }

  async startChatAndWaitForAgent(): Promise<void> {
    await this.startChat();
    await expect(this.page.locator(".who")).toContainText("Dana");
  }

  /** Sends the first message from an open widget with no pre-chat form. */
  async sendFirstMessage(body = "My sink is leaking, can you come today?"): Promise<void> {
    await this.page.locator("#body").fill(body);
    await this.page.locator("button.primary").click();
    await expect(this.composer).toBeVisible();
  }

  /** On a computer, a reply counts as seen only after input that follows it. */
  async read(reply: string): Promise<void> {
    await expect(this.log).toContainText(reply);
    await this.page.keyboard.press("Shift");
  }

  /** Completes the "How can we reach you?" form. */
  async submitPhone(phone = "(415) 555-2671", name = "Maria"): Promise<void> {
    await this.contactForm.locator("#name").fill(name);
    await this.contactForm.locator("#phone").fill(phone);
    await this.contactForm.locator("button.primary").click();
    await expect(this.contactForm).toBeHidden();
  }

  /** The default flow: sends a message, then leaves a phone number. */
  async startChatWithPhone(body: string): Promise<void> {
    await this.open();
    await this.sendFirstMessage(body);
    await this.submitPhone();
  }

  async send(body: string): Promise<void> {
    await this.composer.fill(body);
    await this.composer.press("Enter");
  }

  /** Advances the clock until `target` is visible. */
  async waitFor(target: Locator): Promise<void> {
    await this.#advanceClockUntil(() => quickExpect(target).toBeVisible());
  }

  /** Advances the clock until the widget shows all of the server's messages. */
  async catchUpWith(chat: FakeChat): Promise<void> {
    const bubbles = this.page.locator(".bubble");
    await this.#advanceClockUntil(() => quickExpect(bubbles).toHaveText(chat.log.map(({ body }) => body)));
  }

  /** Uses small steps, because requests take real time and a large jump would time them out. */
  async #advanceClockUntil(assertion: () => Promise<void>): Promise<void> {
    await expect(async () => {
      await this.page.clock.runFor(4_000);
      await assertion();
    }).toPass({ timeout: 60_000 });
  }

  bubbles(): Promise<string[]> {
    return this.page.locator(".bubble").allTextContents();
  }
}

interface Fixtures {
  server: FakeServer;
  site: FakeServer;
  visitor: Visitor;
}

export const test = base.extend<Fixtures>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern
  server: async ({}, use) => {
    const server = await FakeServer.listen();
    await use(server);
    await server.close();
  },
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern
  site: async ({}, use) => {
    const site = await FakeServer.listen();
    await use(site);
    await site.close();
  },
  visitor: async ({ page }, use) => use(new Visitor(page)),
});

export { expect };
