import { officeOf } from "../fake/admin/office.ts";
import { expect, test } from "./fixtures.ts";

test("hours are changed: a break, a night, a holiday", async ({ page, server, desk }) => {
  await page.goto(`${server.url}/hours`);
  await expect(page.getByLabel("Monday from")).toHaveCount(2);
  await expect(page.getByText("Until the next morning")).toBeVisible();
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toBeHidden();

  await page.getByRole("button", { name: "Open a time on Saturday" }).click();
  await page.getByLabel("Saturday from").fill("10:00");
  await page.getByLabel("Saturday to").fill("00:00");
  await page.getByRole("button", { name: "Remove Monday 14:00 to 18:00" }).click();
  await page.getByLabel("Time zone").selectOption({ label: "Berlin" });
  await page.getByLabel("Country").selectOption({ label: "Germany" });
  await page.getByLabel("Another day").fill("2030-05-01");
  await page.keyboard.press("Enter");
  await expect(page.getByText("Wednesday, 1 May 2030")).toBeVisible();
  await page.getByRole("button", { name: "Remove Wednesday, 25 December 2030" }).click();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Saved", { exact: true })).toBeVisible();
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toBeHidden();

  expect(officeOf(desk).settings).toMatchObject({
    version: 8,
    enabled: true,
    time_zone: "Europe/Berlin",
    country: "DE",
    opening_hours: {
      time_zone: "Europe/Berlin",
      weekly: {
        monday: [{ from: "08:00", to: "12:30" }],
        friday: [{ from: "18:00", to: "02:00" }],
        saturday: [{ from: "10:00", to: "24:00" }],
      },
      holidays: ["2030-05-01", "2031-01-01"],
    },
  });
});

test("a day is copied to others, opened round the clock and closed", async ({ page, server, desk }) => {
  await page.goto(`${server.url}/hours`);
  const more = (day: string, entry: string) => async () => {
    await page.getByRole("button", { name: `More for ${day}` }).click();
    await page.getByRole("menuitem", { name: entry }).click();
  };
  await more("Tuesday", "Copy to Monday–Friday")();
  await more("Sunday", "All day")();
  await more("Wednesday", "Closed")();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Saved", { exact: true })).toBeVisible();
  const usual = [{ from: "08:00", to: "18:00" }];
  expect(officeOf(desk).settings.opening_hours?.weekly).toEqual({
    monday: usual,
    tuesday: usual,
    thursday: usual,
    friday: usual,
    sunday: [{ from: "00:00", to: "24:00" }],
  });
});

test("always open is one choice, and trying it loses nothing", async ({ page, server, desk }) => {
  await page.goto(`${server.url}/hours`);
  await page.getByRole("radio", { name: "Always open" }).check({ force: true });
  await expect(page.getByText("Open now, round the clock")).toBeVisible();
  await expect(page.getByLabel("Monday from")).toHaveCount(0);
  await page.getByRole("radio", { name: "At these hours" }).check({ force: true });
  await expect(page.getByLabel("Monday from")).toHaveCount(2);
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toBeHidden();
  await page.getByRole("radio", { name: "Always open" }).check({ force: true });
  await page.getByRole("button", { name: "Save" }).click();
  await expect.poll(() => officeOf(desk).settings.opening_hours ?? null).toBeNull();
});

test("mistakes stand where they are, and nothing is sent", async ({ page, server, desk }) => {
  await page.goto(`${server.url}/hours`);
  await page.getByLabel("Tuesday from").fill("18:00");
  await page.getByLabel("Monday from").nth(1).fill("12:00");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByRole("alert")).toContainText("not right yet");
  await expect(page.getByText("This overlaps with a time above.")).toBeVisible();
  await expect(page.getByLabel("Tuesday from")).toHaveAccessibleDescription(
    /opens and closes at the same time/,
  );
  await expect(page.getByLabel("Monday from").nth(1)).toBeFocused();
  expect(officeOf(desk).settings.version).toBe(7);
  await page.getByRole("button", { name: "Discard" }).click();
  await expect(page.getByLabel("Tuesday from")).toHaveValue("08:00");
  await expect(page.getByText("This overlaps")).toHaveCount(0);

  const holiday = page.getByLabel("Another day");
  await holiday.focus();
  await page.keyboard.press("Enter");
  await expect(page.getByText("Choose a date.")).toBeVisible();
  await holiday.fill("2030-12-25");
  await page.keyboard.press("Enter");
  await expect(page.getByText("in the list already")).toBeVisible();
});

test.describe("in Denver", () => {
  test.use({ timezoneId: "America/Denver" });
  test("texts show the company's time though nobody has set it", async ({ page, server, desk }) => {
    const office = officeOf(desk);
    const { time_zone: _, opening_hours: __, ...settings } = office.settings;
    office.settings = settings;
    await page.goto(`${server.url}/hours`);
    await expect(page.getByText("Texts now show the time of Denver")).toBeVisible();
    expect(office.settings.time_zone).toBe("America/Denver");
    await expect(page.getByLabel("Time zone")).toHaveValue("America/Denver");
  });
});

test("a holiday lasts until midnight where the business is", async ({ page, server }) => {
  // Half past eight in the evening of Christmas Day in New York.
  await page.clock.install({ time: "2030-12-26T01:30:00Z" });
  await page.goto(`${server.url}/hours`);
  await expect(page.getByRole("button", { name: "Remove Wednesday, 25 December 2030" })).toBeVisible();
  await page.getByLabel("Time zone").selectOption({ label: "Berlin" });
  await expect(page.getByText("One day has passed.")).toBeVisible();
});

test("the name is refused at its field", async ({ page, server }) => {
  await page.goto(`${server.url}/hours`);
  const name = page.getByLabel("Name", { exact: true });
  await name.fill(" ");
  await page.keyboard.press("Enter");
  await expect(name).toHaveAccessibleDescription(/Must be 1 to 60 characters\.$/);
});

test("what somebody else saves meanwhile is kept; only the same thing is asked about", async ({
  page,
  server,
  desk,
}) => {
  const office = officeOf(desk);
  await page.goto(`${server.url}/hours`);
  await page.getByLabel("Name", { exact: true }).fill("Harbor & Sons");
  office.settings = { ...office.settings, version: 8, enabled: false };
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("both are kept")).toBeVisible();
  expect(office.settings).toMatchObject({ version: 9, enabled: false, business_name: "Harbor & Sons" });
});
