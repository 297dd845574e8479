/** The delivery log, with one row per event. */
import type { Page } from "@playwright/test";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { expect, test } from "./fixtures.ts";
import { expectAccessibleEverywhere } from "./page-helpers.ts";

const deliveryLog = (page: Page) => page.getByRole("region", { name: "Delivery log" });
const logRows = (page: Page) => deliveryLog(page).locator("li > button");
const press = (page: Page, name: string | RegExp) => deliveryLog(page).getByRole("button", { name }).click();

async function chooseFilter(page: Page, name: string): Promise<void> {
  await deliveryLog(page).locator("[aria-haspopup=menu]").click();
  await page.getByRole("menuitemradio", { name }).click();
  await expect(page.getByRole("menu")).toBeHidden();
}

test("event row expands to show each recipient and attempt", { tag: "@quick" }, async ({
  page,
  server,
  db,
}) => {
  noticesOf(db).seed();
  await page.goto(`${server.url}/notifications/log`);
  await expect(logRows(page)).toContainText([
    /Maria Keller.*Urgent chat · didn't reach Luis/,
    /Tom Becker.*New chat · didn't reach Workshop phone · sent to Dana/,
    /Priya Nair.*Unanswered chat · sent to Luis/,
    /Salma Haddad.*After-hours chat · delivered to Dana Whitfield in 3 sec/,
    /Test.*Delivered to Dana Whitfield in 3 sec/,
  ]);
  await expect(logRows(page)).toHaveCount(5);
  await expect(logRows(page).first()).toBeInViewport();
  const log = deliveryLog(page);
  await press(page, "Maria Keller");
  await expect(log.getByRole("term")).toHaveText(["Dana Whitfield", "Luis Ortega"]);
  await expect(log.getByRole("definition")).toContainText([
    /Delivered .*\d:\d\d/,
    /Failed.*Register a brand/,
  ]);
  await press(page, "Tom Becker");
  await expect(log).toContainText("Text not sent: This recipient's number was switched off");
  await press(page, "Salma Haddad");
  for (const toggle of await log.getByText("Details").all()) {
    await toggle.click();
  }
  for (const expected of [
    "code 30034",
    "No delivery attempts",
    "it may arrive twice",
    "unclear response",
    "Attempt 2",
  ]) {
    await expect(log.getByText(expected)).toBeVisible();
  }
  await expect(log.getByText("Water is coming through the ceiling").first()).toBeVisible();
  await expectAccessibleEverywhere(page);
});

test("row links to its chat", async ({ page, server, db }) => {
  const { dana } = noticesOf(db).seed();
  const chat = db.startChat("Ada Whitcombe", "Water everywhere!");
  noticesOf(db).addDelivery("new_chat", dana, 0, { conversation_id: chat.id, customer: "Ada Whitcombe" });
  await page.goto(`${server.url}/notifications/log`);
  await press(page, "Ada Whitcombe");
  await page.getByRole("link", { name: "Open chat" }).click();
  await expect(page).toHaveURL(new RegExp(`/inbox/${chat.id}$`));
  await expect(page.getByRole("log")).toContainText("Water everywhere!");
});

test("search and filters persist in the URL", async ({ page, server, db }) => {
  const { luis } = noticesOf(db).seed();
  await page.goto(`${server.url}/notifications/log?step=failed`);
  await expect(logRows(page)).toHaveText([/Maria Keller/]);
  await page.getByLabel("Status").selectOption("All");
  await page.getByLabel("Sent to").selectOption("Luis Ortega");
  await expect(logRows(page)).toHaveCount(2);
  await expect(page).toHaveURL(new RegExp(luis.id));
  await page.getByLabel("Type").selectOption("Test");
  await expect(deliveryLog(page)).toContainText("No notifications match");
  await expectAccessibleEverywhere(page);
  await press(page, "Clear filters");
  await expect(logRows(page)).toHaveCount(5);

  await press(page, "Search delivery log");
  await page.keyboard.type("becker");
  await expect(logRows(page)).toHaveText([/Tom Becker/]);
  await page.reload();
  await expect(page.getByLabel("Name, number, or email")).toHaveValue("becker");
  await press(page, "Close search");
  await expect(logRows(page)).toHaveCount(5);
});

test.describe("date filter", () => {
  test.use({ timezoneId: "America/New_York" });

  test("starts days at midnight in the user's time zone", async ({ page, server, db }) => {
    const dana = noticesOf(db).addRecipient("Dana", "+14155552671");
    for (const [customer, created_at] of [
      ["Ada", "2026-03-20T04:00:00Z"],
      ["Ben", "2026-03-20T03:59:00Z"],
      ["Cem", "2026-03-14T12:00:00Z"],
      ["Dov", "2026-03-13T12:00:00Z"],
    ] as const) {
      noticesOf(db).addDelivery("new_chat", dana, 0, { customer, created_at });
    }
    await page.clock.setFixedTime("2026-03-20T15:00:00Z");
    await page.goto(`${server.url}/notifications/log`);
    const names = logRows(page).locator("bdi");
    for (const [days, expected] of [
      ["Today", ["Ada"]],
      ["Yesterday", ["Ben"]],
      ["Last 7 days", ["Ada", "Ben", "Cem"]],
      ["All dates", ["Ada", "Ben", "Cem", "Dov"]],
      ["Choose a date…", ["Ada"]],
    ] as const) {
      await chooseFilter(page, days);
      await expect(names).toHaveText(expected);
    }
    await page.getByLabel("Date", { exact: true }).fill("2026-03-13");
    await expect(names).toHaveText(["Dov"]);
  });
});

test("undelivered filter finds old entries", async ({ page, server, db }) => {
  const notices = noticesOf(db);
  const { dana } = notices.seed();
  for (let minute = 0; minute < 1_050; minute += 1) {
    notices.addDelivery("new_chat", dana, 2_000 + minute);
  }
  notices.addDelivery("customer_answer", null, 9_000, {
    customer: "Marcus Bell",
    step: "not_sent",
    reason: "not_textable",
  });
  await page.goto(`${server.url}/notifications/log`);
  await page.getByRole("checkbox", { name: "Undelivered only" }).click();
  await expect(logRows(page)).toHaveText([/Maria Keller/, /Tom Becker/]);
  await press(page, "Show more");
  await expect(logRows(page)).toHaveText([
    /Maria Keller/,
    /Tom Becker/,
    /Marcus Bell.*didn't reach the customer/,
  ]);
  await expect(page.getByRole("button", { name: "Show more" })).toBeHidden();
});

test("log starts empty and updates live", async ({ page, server, db }) => {
  const dana = noticesOf(db).addRecipient("Dana", "+14155552671");
  await page.goto(`${server.url}/notifications/log`);
  await expect(deliveryLog(page)).toContainText("No notifications yet");
  await expect.poll(() => db.live.connections).toBe(1);
  const text = noticesOf(db).addDelivery("urgent_chat", dana, 0, { step: "sent", state: "sent" });
  noticesOf(db).broadcast(text.event_id);
  await expect(logRows(page)).toHaveText([/Urgent chat/]);
});

test("load failure shows an error and can be retried", async ({ page, server, db }) => {
  noticesOf(db).addDelivery("new_chat", null, 1, {
    reason: "no_recipients",
    step: "not_sent",
    attempts: [],
  });
  await page.goto(`${server.url}/notifications/log`);
  await expect(logRows(page)).toHaveCount(1);
  await chooseFilter(page, "All dates");
  server.down = true;
  await chooseFilter(page, "Last 7 days");
  await expect(deliveryLog(page).getByRole("alert")).toContainText("Couldn't reach the server", {
    timeout: 20_000,
  });
  server.down = false;
  await press(page, "Try again");
  await expect(logRows(page)).toHaveText([/Didn't reach anyone/]);
});
