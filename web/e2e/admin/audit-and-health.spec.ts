import { healthItem, orgOf } from "../fake/admin/organization-state.ts";
import { XSS_PAYLOADS } from "../xss-payloads.ts";
import { expect, test } from "./fixtures.ts";
import { expectNoXss } from "./page-helpers.ts";

test("audit log shows the actor and changed values, with filters and pagination", async ({
  page,
  server,
  db,
}) => {
  const org = orgOf(db);
  org.addAuditEntry("settings.update", { daily_cap_segments: { from: 100, to: 200 } }, { minutesAgo: 1 });
  for (let index = 0; index < 130; index += 1) {
    org.addAuditEntry("conversation.claim", {}, { minutesAgo: 10 + index, actor: "luis@harbor.example" });
  }
  org.addAuditEntry(
    "user.create",
    { name: "Luis Ortega", role: "agent" },
    { minutesAgo: 9_000, target: "user:1" },
  );
  await page.goto(`${server.url}/audit`);
  await expect(page.getByRole("main").getByRole("listitem").first()).toContainText(
    "Dana Whitfield changed “Team texts per day” from 100 to 200",
  );
  await expect(page.getByText("No older activity")).toHaveCount(0);

  await page.getByLabel("Category").selectOption({ label: "Team" });
  await expect(page.getByText("No matching activity")).toBeVisible();
  await expect(page.getByText(/Searched back to/)).toBeVisible();
  await page.getByRole("button", { name: "Load more" }).click();
  await expect(page.getByText("added Luis Ortega to the team")).toBeVisible();
  await expect(page.getByText("No older activity")).toBeVisible();

  await page.getByLabel("Category").selectOption({ label: "All activity" });
  await page.getByLabel("Search").fill("LUIS added");
  await expect(page.locator("main time")).toHaveCount(1);
  await page.getByLabel("Search").fill("nobody at all");
  await page.getByRole("button", { name: "Clear filters" }).click();
  await expect(page.locator("main time")).toHaveCount(132);
});

test("health page shows problems with their fixes and refreshes automatically", async ({
  page,
  server,
  db,
}) => {
  await page.clock.install();
  const org = orgOf(db);
  await page.goto(`${server.url}/health`);
  await expect(page.getByText("Everything is working")).toBeVisible();
  org.healthItems[1] = healthItem({
    part: "broker",
    status: "alarm",
    title: "Texts aren't going out.",
    remedy: "Start RabbitMQ again.",
    needs_server_access: true,
  });
  const eventually = (check: () => Promise<void>) =>
    expect(async () => {
      await page.clock.runFor(5_000);
      await check();
    }).toPass();
  await eventually(() => expect(page.getByText("Something isn't working")).toBeVisible({ timeout: 500 }));
  const issues = page.getByRole("region", { name: "Issues" });
  await expect(issues).toContainText(/Error.*Texts aren't going out.*This needs a change on the server/);
  await expect(issues.getByText("Start RabbitMQ again")).toBeHidden();
  await issues.getByText("Technical details").click();
  await expect(issues.getByText("Start RabbitMQ again")).toBeVisible();
  server.down = true;
  await eventually(() =>
    expect(page.getByRole("alert")).toContainText("may be out of date", { timeout: 500 }),
  );
  server.down = false;
  org.healthItems[1] = healthItem({
    part: "broker",
    status: "ok",
    title: "It takes messages.",
    remedy: null,
  });
  await eventually(() => expect(page.getByText("Everything is working")).toBeVisible({ timeout: 500 }));
  await expect(page.getByRole("alert")).toHaveCount(0);
});

test("failed event can be retried", async ({ page, server, db }) => {
  const org = orgOf(db);
  org.addDeadLetter("urgent_chat", "it names a conversation that is not there");
  org.addDeadLetter("new_chat", XSS_PAYLOADS[1]);
  await page.goto(`${server.url}/health`);
  const row = page.getByRole("listitem").filter({ hasText: /Urgent chat/ });
  await expect(row).toContainText("it names a conversation that is not there");
  await row.getByRole("button", { name: "Retry" }).click();
  await expect(page.getByText("Retrying event")).toBeVisible();
  await expect(row).toBeHidden();

  org.deadLetters = [];
  await page
    .getByRole("listitem")
    .filter({ hasText: /New chat/ })
    .getByRole("button", { name: "Retry" })
    .click();
  await expect(page.getByText("Someone already retried this event")).toBeVisible();
  await expect(page.getByRole("region", { name: "Failed events" })).toBeHidden();
  await expectNoXss(page);
});
