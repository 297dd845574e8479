import { screen, within } from "@testing-library/react";
import { expect } from "vitest";
import { officeOf } from "../../../e2e/fake/admin/office.ts";
import { problem } from "../../../e2e/fake/admin/route.ts";
import { open, test } from "./panel.tsx";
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
} from "./user.ts";

const saveBar = () => find("group", "Unsaved changes");
const expectSaved = () => expectGone("group", "Unsaved changes");

async function save(): Promise<void> {
  await press("Save", await saveBar());
  await expectSaved();
}

test("a day can be copied, opened all day or closed", async ({ desk }) => {
  await open("/hours");
  await chooseFromMenu("More for Tuesday", "Copy to all weekdays");
  await chooseFromMenu("More for Sunday", /all day/i);
  await click("switch", "Open on Wednesday");
  await save();
  await screen.findByText("Saved");
  const usual = [{ from: "08:00", to: "18:00" }];
  expect(officeOf(desk).settings.opening_hours?.weekly).toEqual({
    monday: usual,
    tuesday: usual,
    thursday: usual,
    friday: usual,
    sunday: [{ from: "00:00", to: "24:00" }],
  });
});

test("Monday can be copied to all weekdays, and Undo restores the saved hours", async ({ desk }) => {
  const office = officeOf(desk);
  const before = structuredClone(office.settings.opening_hours);
  await open("/hours");
  await press("Like Monday on all weekdays");
  await expectText("Not saved yet: Tuesday, Wednesday, Thursday, Friday", await saveBar());
  await save();
  expect(office.settings.opening_hours?.weekly.friday).toEqual(before?.weekly.monday);
  await press("Undo");
  await expect.poll(() => screen.getAllByLabelText<HTMLInputElement>(/^Friday from/)[0]?.value).toBe("18:00");
  expect(office.settings.opening_hours).toEqual(before);
  await expectSaved();
});

test("toggling a switch twice keeps the hours", async ({ desk }) => {
  await open("/hours");
  for (const name of ["Open on Monday", "Always open"]) {
    await click("switch", name);
    expect(screen.queryAllByLabelText(/^Monday from/)).toHaveLength(0);
    await click("switch", name);
    expect(screen.queryAllByLabelText(/^Monday from/)).toHaveLength(2);
    await expectSaved();
  }
  await click("switch", "Always open");
  await save();
  await expectText("Open now, round the clock.");
  expect(officeOf(desk).settings.opening_hours ?? null).toBeNull();
});

test("an invalid holiday is rejected at its field", async () => {
  await open("/hours");
  for (const [first, last, label, message] of [
    ["", "", /^First day/, /Choose a date/],
    ["2030-12-25", "", /^First day/, /in the list already/],
    ["2020-12-25", "", /^First day/, /has passed/],
    ["2030-06-02", "2030-06-01", /^Last day/, /after the first/],
    ["2030-06-01", "2300-06-02", /^Last day/, /room for 366 days/],
  ] as const) {
    await press("Add a holiday");
    await fill(/^First day/, first);
    await fill(/^Last day/, last);
    await pressEnter();
    await expectFieldError(label, message);
    expect(await field(label)).toHaveFocus();
    await press("Cancel");
    await expectGone("dialog");
  }
  await expectSaved();
});

const rename = () => fill("Name", "Harbor & Sons");

test.for([
  ["Name, Time zone", { country: "US", opening_hours: null }, rename, "UTC"],
  ["Name", { country: "DE", opening_hours: null }, rename, "Europe/Berlin"],
  [
    "Country, Time zone",
    { country: "DE", opening_hours: null },
    () => select("Country", "GB"),
    "Europe/Berlin",
  ],
  ["Always open, Time zone", { country: "DE" }, () => click("switch", "Always open"), "America/New_York"],
] as const)("an inferred time zone still applies after saving %s", async ([changed, stored, edit, zone], {
  desk,
}) => {
  Object.assign(officeOf(desk).settings, { time_zone: undefined }, stored);
  await open("/hours");
  expect(await field("Time zone")).toHaveValue(zone);
  await expectSaved();
  await edit();
  expect(within(await saveBar()).getByRole("status").textContent).toBe(`Not saved yet: ${changed}`);
  await save();
  expect(await field("Time zone")).toHaveValue(zone);
  expect(officeOf(desk).settings.time_zone).toBe(changed.includes("Time zone") ? zone : undefined);
});

test("an invalid business name is rejected at its field", async ({ server }) => {
  await open("/hours");
  await fill("Name", " ");
  await pressEnter();
  await expectFieldError("Name", /Write the name of your business\./);
  await fill("Name", "Harbor");
  server.refusals.push(problem(422, "invalid_body", "must be 1 to 60 characters", "/business_name"));
  await pressEnter();
  await expectFieldError("Name", /Must be 1 to 60 characters\./);
});

test("a teammate's concurrent change to another setting is kept", async ({ desk }) => {
  const office = officeOf(desk);
  await open("/hours");
  await rename();
  office.settings = { ...office.settings, version: 8, enabled: false };
  await save();
  await expectText("both are kept");
  expect(office.settings).toMatchObject({ version: 9, enabled: false, business_name: "Harbor & Sons" });
});
