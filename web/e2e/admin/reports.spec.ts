/** The Reports page and its drill-down chat lists. */
import { ago, type Desk, type StoredConversation } from "../fake/admin/desk.ts";
import { orgOf } from "../fake/admin/organization.ts";
import { chatPane, expect, test } from "./fixtures.ts";

const DAY_MIN = 24 * 60;

/** Seeds six chats started at the same time ten days ago, plus a blocked chat that reports exclude. */
function seedReportChats(desk: Desk): void {
  const created_at = ago(10 * DAY_MIN);
  const chat = (name: string, waitedMin: number | null, overrides: Partial<StoredConversation> = {}) => {
    const { id } = desk.startChat(name, "My sink is leaking.", { minutesAgo: 10 * DAY_MIN, created_at });
    const repliedAt = new Date(Date.parse(created_at) + (waitedMin ?? 0) * 60_000).toISOString();
    if (waitedMin !== null) desk.addAgentReply(id, "On my way.", desk.teammate, undefined, repliedAt);
    desk.update(id, overrides);
  };
  chat("Ada", 1, { rating: { rating: "good", words: null, at: ago(0) } });
  chat("Ben", 3, { page_url: "https://harbor.example/boilers?ad=1" });
  chat("Cem", 4);
  chat("Dora", 10);
  chat("Eve", 40, { rating: { rating: "bad", words: "Nobody came.", at: ago(0) } });
  chat("Finn", null);
  chat("Spam", null, { blocked: true });
  Object.assign(orgOf(desk).settings, { price_per_segment: "0.05", currency: "USD" });
}

test("each metric links to its chats, and going back keeps the date range", {
  tag: "@quick",
}, async ({ page, server, desk }) => {
  seedReportChats(desk);
  await page.goto(`${server.url}/reports?days=90`);
  const main = page.getByRole("main");
  const link = (name: string | RegExp) => main.getByRole("link", { name });
  await expect(main).toContainText("6 chats. 3 were answered within 5 minutes.");
  await expect(main).toContainText(/0\.10 per chat/);
  await expect(main).not.toContainText("Still waiting");
  const names = main.getByRole("list", { name: "Chats" }).locator("b");
  const expectChats = (expected: string) =>
    expect.poll(async () => (await names.allTextContents()).sort().join(" ")).toBe(expected);
  for (const [metric, heading, chats] of [
    [/^6 chats/, "All chats", "Ada Ben Cem Dora Eve Finn"],
    [/^3 were/, "Chats with a reply within 5 minutes", "Ada Ben Cem"],
    ["got no reply", "Chats with no reply", "Finn"],
    [/^1 to 5 min/, "Chats with a reply in 1 to 5 minutes", "Ben Cem"],
    ["2 of 6 waited", "with a wait over 15 minutes", "Eve Finn"],
    [/^Replied/, /Chats with a reply$/, "Ada Ben Cem Dora Eve"],
    ["1 dropped off", "not opened after the text was delivered", "Finn"],
    ["Boilers", "Chats from “Boilers”", "Ben"],
    ["rated helpful", "Chats rated helpful", "Ada"],
  ] as const) {
    await link(metric).click();
    await expect(main.locator("h1")).toContainText(heading);
    await expectChats(chats);
    await link("Back to Reports").click();
    await expect(page.getByLabel("Date range")).toHaveValue("90");
  }

  await link(": 6 chats, 2 waited over 15 minutes").click();
  await expectChats("Ada Ben Cem Dora Eve Finn");
  await link("Show only waits over").click();
  await expectChats("Eve Finn");
  await link("Nobody came.").click();
  await expect(chatPane(page).locator("h1")).toHaveText("Eve");
  await page.goBack();
  await expectChats("Eve Finn");

  await link("Back to Reports").click();
  const log = page.waitForRequest(/deliveries\?from=.*until=/);
  await link("for 12 texts").click();
  const params = new URL((await log).url()).searchParams;
  const rangeMs = Date.parse(params.get("until") ?? "") - Date.parse(params.get("from") ?? "");
  expect(Math.round(rangeMs / 60_000 / DAY_MIN)).toBe(90);
});

test("mobile back button returns from a chat to the drill-down list", async ({ page, server, desk }) => {
  seedReportChats(desk);
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${server.url}/reports`);
  await page.getByRole("link", { name: "got no reply" }).click();
  await page.getByRole("link", { name: /Finn.*No reply/ }).click();
  await page.getByRole("button", { name: "Back to list" }).click();
  await expect(page.getByRole("heading", { name: "Chats with no reply" })).toBeVisible();
});

test("agent sees the empty, offline, and low-data states, and can't export", async ({
  page,
  context,
  server,
  desk,
}) => {
  desk.me = { ...desk.me, role: "agent" };
  desk.startChat("Ada", "Hello", { minutesAgo: 40 * DAY_MIN });
  await page.goto(`${server.url}/reports`);
  const main = page.getByRole("main");
  await expect(main).toContainText("Reports will appear once a customer starts a chat.");
  desk.startChat("Ben", "Hello");
  await context.setOffline(true);
  await page.getByLabel("Date range").selectOption("Last 12 months");
  await expect(main).toContainText("You're offline");
  await context.setOffline(false);
  await expect(main).toContainText("2 chats. None were answered within 5 minutes.");
  await expect(page).toHaveURL(/days=365/);
  await expect(main).toContainText("Not enough data yet.");
  await expect(main.getByRole("link", { name: "Still waiting 1" })).toBeVisible();
  await expect(main.getByRole("link", { name: "Export" })).toHaveCount(0);
});

test.describe("locale with a decimal comma", () => {
  test.use({ locale: "de-DE" });

  test("export link uses the date range and a semicolon separator", async ({ page, server, desk }) => {
    seedReportChats(desk);
    await page.goto(`${server.url}/reports`);
    await expect(page.getByRole("link", { name: "Export" })).toHaveAttribute(
      "href",
      /^\/api\/v1\/export\/chats\?from=[\d-]{10}&to=[\d-]{10}&separator=semicolon$/,
    );
  });
});
