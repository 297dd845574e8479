/** Text usage and cost: today against the limit, this month, and per day. */
import { noticesOf } from "../fake/admin/notice-state.ts";
import { expect, test } from "./fixtures.ts";

test("daily usage appears as a chart with hover details and as a list", async ({ page, server, db }) => {
  const notices = noticesOf(db);
  notices.seed();
  notices.spentByDay = [...Array(28).fill(0), 7, 1];
  await page.goto(`${server.url}/notifications/usage`);
  const card = page.getByRole("region", { name: "Daily limits" });
  await card.getByText("Daily usage").click();
  await expect(card).toContainText("Last 30 days");
  await card.locator("[aria-hidden] > div").nth(28).hover();
  await expect(card).toContainText(/: 7 texts, \$0\.06/);
  await expect(card.getByRole("listitem")).toHaveText([/1 text,/, /7 texts,/]);
});
