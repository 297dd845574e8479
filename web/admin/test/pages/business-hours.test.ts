import { screen, within } from "@testing-library/react";
import { expect } from "vitest";
import { orgOf } from "../../../e2e/fake/admin/organization-state.ts";
import { problem } from "../../../e2e/fake/admin/route-helpers.ts";
import { open, test } from "./harness.tsx";
import {
  chooseFromMenu,
  click,
  expectFieldError,
  expectGone,
  expectText,
  field,
  fill,
  find,
  press,
  pressEnter,
  select,
} from "./user-actions.ts";

const saveBar = () => find("group", "Unsaved changes");
const expectSaved = () => expectGone("group", "Unsaved changes");

async function save(): Promise<void> {
  await press("Save", await saveBar());
  await expectSaved();
}

test("days can be copied, opened all day, or closed", async ({ db }) => {
  await open("/business");
  await chooseFromMenu("More actions for Tuesday", "Copy to all weekdays");
  await chooseFromMenu("More actions for Sunday", /all day/i);
  await click("switch", "Open on Wednesday");
  await save();
  await screen.findByText("Saved");
  const usual = [{ from: "08:00", to: "18:00" }];
  expect(orgOf(db).settings.opening_hours?.weekly).toEqual({
    monday: usual,
    tuesday: usual,
    thursday: usual,
    friday: usual,
    sunday: [{ from: "00:00", to: "24:00" }],
  });
});

test("Monday can be copied to all weekdays, and Undo restores the saved hours", async ({ db }) => {
  const fixture = orgOf(db);
  const before = structuredClone(fixture.settings.opening_hours);
  await open("/business");
  await press("Copy Monday to weekdays");
  await expectText("Unsaved changes: Tuesday, Wednesday, Thursday, Friday", await saveBar());
  await save();
  expect(fixture.settings.opening_hours?.weekly.friday).toEqual(before?.weekly.monday);
  await press("Undo");
  await expect.poll(() => screen.getAllByLabelText<HTMLInputElement>(/^Friday from/)[0]?.value).toBe("18:00");
  expect(fixture.settings.opening_hours).toEqual(before);
  await expectSaved();
});

test("toggling a switch twice keeps the hours", async ({ db }) => {
  await open("/business");
  for (const name of ["Open on Monday", "Always open"]) {
    await click("switch", name);
    expect(screen.queryAllByLabelText(/^Monday from/)).toHaveLength(0);
    await click("switch", name);
    expect(screen.queryAllByLabelText(/^Monday from/)).toHaveLength(2);
    await expectSaved();
  }
  await click("switch", "Always open");
  await press("Save", await saveBar());
  const warning = await find("dialog", "Delete your hours and holidays?");
  expect(orgOf(db).settings.opening_hours).toBeTruthy();

  await press("Delete and save", warning);
  await expectText("Open 24/7.");
  expect(orgOf(db).settings.opening_hours ?? null).toBeNull();
});

test("invalid holiday shows a field error", async () => {
  await open("/business");
  for (const [first, last, label, message] of [
    ["", "", /^Start date/, /Choose a date/],
    ["2030-12-25", "", /^Start date/, /already added this date/],
    ["2020-12-25", "", /^Start date/, /is in the past/],
    ["2030-06-02", "2030-06-01", /^End date/, /after the start date/],
    ["2030-06-01", "2300-06-02", /^End date/, /up to 366 days/],
  ] as const) {
    await press("Add holiday");
    await fill(/^Start date/, first);
    await fill(/^End date/, last);
    await pressEnter();
    await expectFieldError(label, message);
    expect(await field(label)).toHaveFocus();
    await press("Cancel");
    await expectGone("dialog");
  }
  await expectSaved();
});

const rename = () => fill("Business name", "Harbor & Sons");

test.for([
  ["Business name, Time zone", { country: "US", opening_hours: null }, rename, "UTC"],
  ["Business name", { country: "DE", opening_hours: null }, rename, "Europe/Berlin"],
  [
    "Country, Time zone",
    { country: "DE", opening_hours: null },
    () => select("Country", "GB"),
    "Europe/Berlin",
  ],
  ["Always open, Time zone", { country: "DE" }, () => click("switch", "Always open"), "America/New_York"],
] as const)(
  "inferred time zone still applies after saving %s",
  async ([changed, stored, edit, zone], { db }) => {
    Object.assign(orgOf(db).settings, { time_zone: undefined }, stored);
    await open("/business");
    expect(await field("Time zone")).toHaveValue(zone);
    await expectSaved();
    await edit();
    expect(within(await saveBar()).getByRole("status").textContent).toBe(`Unsaved changes: ${changed}`);
    await press("Save", await saveBar());
    if (changed.includes("Always open")) {
      await press("Delete and save");
    }
    await expectSaved();
    expect(await field("Time zone")).toHaveValue(zone);
    expect(orgOf(db).settings.time_zone).toBe(changed.includes("Time zone") ? zone : undefined);
  },
);

test("invalid business name shows a field error", async ({ server }) => {
  await open("/business");
  await fill("Business name", " ");
  await pressEnter();
  await expectFieldError("Business name", /Enter your business name\./);
  await fill("Business name", "Harbor");
  server.rejections.push(problem("empty_business_name"));
  await pressEnter();
  await expectFieldError("Business name", /Must be 1 to 60 characters on one line\./);
});
