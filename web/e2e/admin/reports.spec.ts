/** The Reports page and its drill-down chat lists. */
import { ago } from "../fake/admin/db.ts";
import { DANA_ID, reportOf } from "../fake/admin/reports.ts";
import { chatPane, expect, test } from "./fixtures.ts";

const DAY_MIN = 24 * 60;

test("each metric links to its chats, and going back keeps the date range", async ({ page, server, db }) => {
  db.startChat("Eve", "Hello", { rating: { rating: "bad", words: "Nobody came.", at: ago(0) } });
  await page.goto(`${server.url}/reports?days=90`);
  const main = page.getByRole("main");
  const link = (name: string | RegExp) => main.getByRole("link", { name });
  await expect(main).toContainText("6 chats. 3 were answered within 5 minutes.");
  await expect(main).toContainText(/0\.10 per chat/);
  await expect(main).not.toContainText("still waiting");
  expect(server.requests).toContain("GET /api/v1/reports?days=90&count_calls=true");
  const names = main.getByRole("list", { name: "Chats" }).locator("b");
  const { from, to } = reportOf(db);
  const expectFilter = async (filter: Record<string, string>) => {
    await expect(names).toHaveText(["Eve"]);
    const lastQuery = () =>
      server.requests
        .filter((line) => /conversations\?.*from=/.test(line))
        .at(-1)
        ?.split("?")[1];
    await expect
      .poll(() => Object.fromEntries(new URLSearchParams(lastQuery())))
      .toEqual({ from, to, count_calls: "true", ...filter });
  };
  const cell = { weekday: "7", hour: "9" };
  for (const [metric, heading, filter] of [
    [/^6 chats/, "All chats", {}],
    [/^3 were/, "Chats with a reply within 5 minutes", { waited: "minute,five_minutes" }],
    ["got no reply", "Chats with no reply", { waited: "never,still" }],
    [/^1 to 5 min/, "Chats with a reply in 1 to 5 minutes", { waited: "five_minutes" }],
    ["2 of 6 waited", "with a wait over 15 minutes", { ...cell, slow: "true" }],
    [/^Replied/, /Chats with a reply$/, { reached: "answered" }],
    ["1 dropped off", "not opened after the text was delivered", { stopped_at: "delivered" }],
    ["Boilers", "Chats from “Boilers”", { page: "https://harbor.example/boilers" }],
    [/^Other/, "Chats from other pages", { other_pages: "true" }],
    ["Dana, chats: 5", "Chats answered first by Dana", { replied_by: DANA_ID }],
    [
      "2 of 2 urgent chats",
      "Urgent chats answered first by Dana",
      { replied_by: DANA_ID, was_urgent: "true" },
    ],
    ["Not urgent, chats", "Non-urgent chats", { was_urgent: "false" }],
    ["Missed call, chats", "Chats started by a missed call", { source: "call" }],
    [
      "Previously 5m 20s",
      "Chats with a reply",
      { from: "2026-06-20", to: "2026-09-17", reached: "answered" },
    ],
    ["rated helpful", "Chats rated helpful", { rating: "good" }],
  ] as const) {
    await link(metric).click();
    await expect(main.locator("h1")).toContainText(heading);
    await expectFilter(filter);
    await link("Back to Reports").click();
    await expect(page.getByLabel("Date range")).toHaveValue("90");
  }

  // Clear the cached lists, so that each filter is requested again.
  await page.reload();
  await link(", chats: 6, 2 of which waited over 15 minutes").click();
  await expectFilter(cell);
  await link("Show only waits over").click();
  await expectFilter({ ...cell, slow: "true" });
  await link("Nobody came.").click();
  await expect(chatPane(page).locator("h1")).toHaveText("Eve");
  await page.goBack();
  await expect(main.locator("h1")).toContainText("with a wait over 15 minutes");
  await expect(names).toHaveText(["Eve"]);

  await link("Back to Reports").click();
  const log = page.waitForRequest(/deliveries\?from=.*until=/);
  await link("for 9 texts").click();
  const params = new URL((await log).url()).searchParams;
  const rangeMs = Date.parse(params.get("until") ?? "") - Date.parse(params.get("from") ?? "");
  expect(Math.round(rangeMs / 60_000 / DAY_MIN)).toBe(90);
});

test("charts and their table open a week's chats", async ({ page, server }) => {
  await page.goto(`${server.url}/reports`);
  const main = page.getByRole("main");
  await expect(main).toContainText("Median first response 4m25% faster");
  const chart = main.getByRole("img", { name: /^Bar chart/ });
  await chart.hover();
  await expect(main).toContainText("6 chats, median 4m, 9 in 10 within 20m");
  await chart.click();
  await expect(page).toHaveURL(/from=2026-09-21&to=2026-09-27/);
  await main.getByRole("link", { name: "Back to Reports" }).click();
  await main.getByText("Show as a table").click();
  await page.getByLabel("Group by").selectOption("By day");
  await expect
    .poll(() => server.requests)
    .toContain("GET /api/v1/reports?days=30&interval=day&count_calls=true");
  await main.getByRole("link", { name: /27, waited over 15 minutes: 2/ }).click();
  await expect(page).toHaveURL(/from=2026-09-21&to=2026-09-27.*slow=true/);
});

test("report can cover a calendar month or a custom range", async ({ page, server }) => {
  await page.goto(`${server.url}/reports?month=2020-02`);
  await expect(page.getByLabel("Date range").locator(":checked")).toHaveText("February 2020");
  await expect(page.getByRole("link", { name: "Export" })).toBeVisible();
  expect(server.requests).toContain("GET /api/v1/reports?month=2020-02&count_calls=true");
  await page.getByLabel("Date range").selectOption("Custom range");
  await page.getByLabel("End date").fill("2026-01-31");
  await page.getByRole("button", { name: "Apply" }).click();
  await expect(page.getByRole("main").getByRole("alert")).toHaveText(
    "The end date can't be before the start date.",
  );
  await page.getByLabel("Start date").fill("2026-01-05");
  await page.keyboard.press("Enter");
  await expect
    .poll(() => server.requests)
    .toContain("GET /api/v1/reports?from=2026-01-05&to=2026-01-31&count_calls=true");
});

test("mobile back button returns from a chat to the drill-down list", async ({ page, server, db }) => {
  db.startChat("Finn", "Hello");
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${server.url}/reports`);
  await page.getByText("More breakdowns").click();
  await page.getByRole("link", { name: "Missed call, chats" }).click();
  await expect(page.getByRole("list", { name: "Chats" })).toBeVisible();
  await page.goBack();
  await expect(page.getByRole("link", { name: "Missed call, chats" })).toBeInViewport();
  await page.getByRole("link", { name: "got no reply" }).click();
  await page.getByRole("link", { name: /Finn.*No reply/ }).click();
  await page.getByRole("button", { name: "Back to list" }).click();
  await expect(page.getByRole("heading", { name: "Chats with no reply" })).toBeVisible();
});

test("agent sees the empty, offline, and low-data states, and can't export", async ({
  page,
  context,
  server,
  db,
}) => {
  db.me = { ...db.me, role: "agent" };
  const report = reportOf(db);
  report.chats = 0;
  report.leads.total = 0;
  await page.goto(`${server.url}/reports`);
  const main = page.getByRole("main");
  await expect(main).toContainText("No chats in this period");
  report.chats = 2;
  report.waited = [
    { waited: "never", up_to_s: null, chats: 1 },
    { waited: "still", up_to_s: null, chats: 1 },
  ];
  report.cells = [{ weekday: 3, hour: 9, chats: 2, over_15_min: 1, slow: 2 }];
  report.waiting = 1;
  await context.setOffline(true);
  await page.getByLabel("Date range").selectOption("Last 12 months");
  await expect(main).toContainText("You're offline");
  await context.setOffline(false);
  await expect(main).toContainText("2 chats. None were answered within 5 minutes.");
  await expect(page).toHaveURL(/days=365/);
  expect(server.requests).toContain("GET /api/v1/reports?days=365&count_calls=true");
  await expect(main).toContainText("Not enough data yet.");
  await expect(main.getByRole("link", { name: "1 still waiting" })).toBeVisible();
  await expect(main.getByRole("link", { name: "Export" })).toHaveCount(0);
});

test.describe("locale with a decimal comma", () => {
  test.use({ locale: "de-DE" });

  test("export link uses the date range and a semicolon separator", async ({ page, server }) => {
    await page.goto(`${server.url}/reports`);
    await expect(page.getByRole("link", { name: "Export" })).toHaveAttribute(
      "href",
      /^\/api\/v1\/export\/chats\?from=[\d-]{10}&to=[\d-]{10}&separator=semicolon$/,
    );
  });
});
