/** Acts as the running demo's owner, customers, and crew. */
import { randomInt, randomUUID } from "node:crypto";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import type { Schemas } from "@deskbell/api-client/admin";
import { type APIRequestContext, expect, type Page } from "@playwright/test";

export const CHAT_URL = "http://localhost:8080";
export const ADMIN_URL = "http://localhost:8081";
const SIMULATOR_URL = "http://127.0.0.1:8090";
const OWNER = { email: "owner@brighthomes.example", password: "demo-password" };
const WEEK = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
/** Deskbell asks about a faster reply, because its sender can't have read the last text. */
const READING_TIME_MS = 7_000;

export const PHONE_SCREEN = { width: 390, height: 780 };

export interface Text {
  body: string;
  isOwn: boolean;
}

export function imagePath(name: string): string {
  return join(import.meta.dirname, `../../docs/images/${name}.png`);
}

export async function saveScreenshot(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: imagePath(name), animations: "disabled" });
}

export class Demo {
  private constructor(private readonly request: APIRequestContext) {}

  /** A page's `request` shares its cookies, so this logs the page in too. */
  static async logIn(request: APIRequestContext): Promise<Demo> {
    await request.post(`${ADMIN_URL}/api/v1/session`, { data: OWNER, failOnStatusCode: true });
    return new Demo(request);
  }

  /** Makes the texts and auto-replies the same at any time of day. */
  async stayOpen(): Promise<void> {
    const settings = await this.admin<Schemas["NotificationSettings"]>("GET", "notifications/settings");
    const weekly = Object.fromEntries(WEEK.map((day) => [day, [{ from: "00:00", to: "24:00" }]]));
    const opening_hours = { ...settings.opening_hours, weekly };
    await this.admin("PUT", "notifications/settings", { ...settings, opening_hours });
  }

  /** Unlike the demo's own greeting, the default one is translated. */
  async useDefaultGreeting(): Promise<void> {
    const site = await this.admin<{ widget: object }>("GET", "site");
    await this.admin("PUT", "site", { ...site, widget: { ...site.widget, greeting: null } });
  }

  /** Closes every chat and puts a new teammate on call, so that their phone shows only what happens next. */
  async startShift(): Promise<CrewPhone> {
    await this.stayOpen();
    for (const needsReply of [true, false]) {
      const path = `conversations?needs_answer=${needsReply}&limit=200`;
      const { conversations } = await this.admin<Schemas["ConversationPage"]>("GET", path);
      for (const { id } of conversations) {
        await this.admin("POST", `conversations/${id}/close?ask=false`);
      }
    }

    const phone = `+1415555${randomInt(3_000, 9_999)}`;
    const teammate = { name: "Mia", phone, role: "manager", verified: true };
    const { id } = await this.admin<{ id: string }>("POST", "notifications/recipients", teammate);
    const { version, routing } = await this.admin<Schemas["StoredRouting"]>("GET", "routing");
    const groups = routing.groups.map((group) => ({ ...group, members: [id] }));
    await this.admin("PUT", "routing", { version, routing: { ...routing, groups } });

    const crewPhone = new CrewPhone(this.request, phone);
    await crewPhone.waitForText("On call");
    crewPhone.clearScreen();
    return crewPhone;
  }

  /** Returns a function that sends the customer's next message. */
  async startChat(name: string, body: string): Promise<(body: string) => Promise<void>> {
    const url = `${CHAT_URL}/api/v1/conversations`;
    const data = { client_message_id: randomUUID(), name, body };
    const response = await this.request.post(url, { data, failOnStatusCode: true });
    const chat = (await response.json()) as { conversation_id: string; visitor_token: string };

    return async (body) => {
      await this.request.post(`${url}/${chat.conversation_id}/messages`, {
        data: { client_message_id: randomUUID(), body },
        headers: { Authorization: `Bearer ${chat.visitor_token}` },
        failOnStatusCode: true,
      });
    };
  }

  /** Replies to the latest chat from the admin panel. */
  async reply(body: string): Promise<void> {
    const { conversations } = await this.admin<Schemas["ConversationPage"]>("GET", "conversations?limit=1");
    const path = `conversations/${conversations[0]?.id}/messages`;
    await this.admin("POST", path, { client_message_id: randomUUID(), body });
  }

  private async admin<T>(method: string, path: string, data?: object): Promise<T> {
    const options = { method, data, headers: { Origin: ADMIN_URL }, failOnStatusCode: true };
    return (await this.request.fetch(`${ADMIN_URL}/api/v1/${path}`, options)).json();
  }
}

/** A teammate's phone in the Twilio simulator. */
export class CrewPhone {
  screen: Text[] = [];
  #received = 0;

  constructor(
    private readonly request: APIRequestContext,
    private readonly number: string,
  ) {}

  /** Shows the texts that arrive, until one contains `words`. */
  async waitForText(words: string): Promise<void> {
    const newTexts = async () => {
      const response = await this.request.get(`${SIMULATOR_URL}/control/messages`);
      const { messages } = (await response.json()) as { messages: { to: string; body: string }[] };
      const all = messages.filter(({ to }) => to === this.number).map(({ body }) => body);
      return all.slice(this.#received);
    };
    await expect.poll(newTexts).toContainEqual(expect.stringContaining(words));

    for (const body of await newTexts()) {
      this.screen.push({ body, isOwn: false });
      this.#received += 1;
    }
  }

  async send(body: string): Promise<void> {
    await setTimeout(READING_TIME_MS);
    const data = { from: this.number, body };
    await this.request.post(`${SIMULATOR_URL}/control/inbound`, { data, failOnStatusCode: true });
    this.screen.push({ body, isOwn: true });
  }

  clearScreen(): void {
    this.screen = [];
  }
}
