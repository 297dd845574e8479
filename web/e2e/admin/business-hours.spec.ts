import type { Page } from "@playwright/test";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { orgOf } from "../fake/admin/organization-state.ts";
import { expect, test } from "./fixtures.ts";

const saveBar = (page: Page) => page.getByRole("group", { name: "Unsaved changes" });

async function chooseDayAction(page: Page, day: string, entry: string): Promise<void> {
  await page.getByRole("button", { name: `More actions for ${day}` }).click();
  await page.getByRole("menuitem", { name: entry }).click();
}

async function addHoliday(page: Page, first: string, last = ""): Promise<void> {
  await page.getByRole("button", { name: "Add holiday" }).click();
  await page.getByLabel("Start date").fill(first);
  await page.getByLabel("End date").fill(last);
  await page.keyboard.press("Enter");
}

test("split hours, overnight hours, and holidays can be edited", async ({ page, server, db }) => {
  await page.goto(`${server.url}/business`);
  await expect(page.getByLabel("Monday from")).toHaveCount(2);
  await expect(page.getByText("Ends the next day")).toBeVisible();
  await expect(saveBar(page)).toBeHidden();

  await page.getByRole("button", { name: "Remove Monday 2:00 PM to 6:00 PM" }).click();
  await page.getByRole("switch", { name: "Open on Saturday" }).click();
  await page.getByLabel("Saturday from").fill("10:00");
  await page.getByLabel("Saturday to").fill("00:00");
  await chooseDayAction(page, "Tuesday", "Add hours");
  await page.getByLabel("Time zone").selectOption({ label: "Berlin" });
  await page.getByLabel("Country").selectOption({ label: "Germany" });
  await addHoliday(page, "2030-04-30", "2030-05-02");
  await expect(page.getByText("Tuesday to Thursday, 3 days")).toBeVisible();
  await page.getByRole("button", { name: "Remove December 25, 2030" }).click();
  await expect(saveBar(page).getByRole("status")).toHaveText(
    "Unsaved changes: Monday, Tuesday, Saturday, Holidays, Country, Time zone",
  );
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Saved", { exact: true })).toBeVisible();
  await expect(saveBar(page)).toBeHidden();

  expect(orgOf(db).settings).toMatchObject({
    version: 8,
    enabled: true,
    time_zone: "Europe/Berlin",
    country: "DE",
    opening_hours: {
      time_zone: "Europe/Berlin",
      weekly: {
        monday: [{ from: "08:00", to: "12:30" }],
        tuesday: [
          { from: "08:00", to: "18:00" },
          { from: "19:00", to: "22:00" },
        ],
        friday: [{ from: "18:00", to: "02:00" }],
        saturday: [{ from: "10:00", to: "24:00" }],
      },
      holidays: ["2030-04-30", "2030-05-01", "2030-05-02", "2031-01-01"],
    },
  });
});

test("open status uses the saved hours and the inputs' time format", async ({ page, server, db }) => {
  orgOf(db).settings.country = "GB";
  // Noon on a Tuesday in New York.
  await page.clock.install({ time: "2030-12-03T17:00:00Z" });
  await page.goto(`${server.url}/business`);
  await expect(page.getByText("Open until 6:00 PM (New York time).")).toBeVisible();
  await expect(page.getByText("25 December 2030")).toBeVisible();
  await page.getByRole("switch", { name: "Open on Tuesday" }).click();
  await expect(saveBar(page)).toContainText("Tuesday");
  await expect(page.getByText("Open until 6:00 PM (New York time).")).toBeVisible();
  await page.getByLabel("Country").selectOption("US");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Closed now. Opens tomorrow at 8:00 AM (New York time).")).toBeVisible();
  await expect(page.getByText("December 25, 2030")).toBeVisible();
});

test("errors appear inline and in the save bar, and block saving", async ({ page, server, db }) => {
  await page.goto(`${server.url}/business`);
  await page.getByLabel("Tuesday from").fill("18:00");
  await expect(saveBar(page)).toContainText("Tuesday: Opening and closing times are the same.");
  await page.getByLabel("Monday from").nth(1).fill("12:00");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByLabel("Monday from").nth(1)).toHaveAccessibleDescription(
    /overlap a time range above/,
  );
  await expect(page.getByLabel("Tuesday from")).toHaveAccessibleDescription(
    /Opening and closing times are the same/,
  );
  await expect(page.getByLabel("Monday from").nth(1)).toBeFocused();
  expect(orgOf(db).settings.version).toBe(7);
  await page.getByRole("button", { name: "Discard" }).click();
  await expect(page.getByLabel("Tuesday from")).toHaveValue("08:00");
  await expect(page.getByText("These hours overlap")).toHaveCount(0);
});

test.describe("in Denver", () => {
  test.use({ timezoneId: "America/Denver" });
  test("unset time zone defaults to the browser's", async ({ page, server, db }) => {
    const org = orgOf(db);
    const { time_zone: _, opening_hours: __, ...settings } = org.settings;
    org.settings = settings;
    await page.goto(`${server.url}/business`);
    await expect(page.getByText("Texts now use Denver time")).toBeVisible();
    expect(org.settings.time_zone).toBe("America/Denver");
    await expect(page.getByLabel("Time zone")).toHaveValue("America/Denver");
  });
});

test("holiday lasts until midnight in the business's time zone", async ({ page, server }) => {
  // 8:30 PM on Christmas Day in New York.
  await page.clock.install({ time: "2030-12-26T01:30:00Z" });
  await page.goto(`${server.url}/business`);
  await expect(page.getByRole("button", { name: "Remove December 25, 2030" })).toBeVisible();
  await page.getByLabel("Time zone").selectOption({ label: "Berlin" });
  await expect(page.getByText("1 past date")).toBeVisible();
});

test("a half-typed end date isn't taken for a blank one", async ({ page, server }) => {
  await page.goto(`${server.url}/business`);
  await page.getByRole("button", { name: "Add holiday" }).click();
  await page.getByLabel("Start date").fill("2030-04-30");
  await page.getByLabel("End date").pressSequentially("0502");
  await page.getByRole("button", { name: "Add", exact: true }).click();

  await expect(page.getByLabel("End date")).toBeFocused();
  await expect(page.getByText("April 30, 2030")).toBeHidden();
});

test("a new time zone names the recipients whose quiet hours stay behind", async ({ page, server, db }) => {
  const quiet_hours = { time_zone: "America/Denver", weekly: {} };
  noticesOf(db).addRecipient("Luis", "+14155550134", { quiet_hours });
  await page.goto(`${server.url}/business`);
  const notice = page.getByText("in another time zone: Luis");

  await page.getByLabel("Time zone").selectOption("America/Denver");
  await expect(notice).toBeHidden();
  await page.getByLabel("Time zone").selectOption("America/Chicago");
  await expect(notice).toBeVisible();
});
