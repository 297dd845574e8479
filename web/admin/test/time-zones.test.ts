import { expect, test } from "vitest";
import { groupTimeZones } from "../src/time/zones.ts";

test("zones are labeled by city and grouped by region", () => {
  const zones = ["Europe/Berlin", "America/Argentina/Buenos_Aires", "UTC", "America/New_York"];
  expect(groupTimeZones(zones, "UTC")).toEqual([
    {
      region: "America",
      zones: [
        { id: "America/Argentina/Buenos_Aires", label: "Buenos Aires, Argentina" },
        { id: "America/New_York", label: "New York" },
      ],
    },
    { region: "Europe", zones: [{ id: "Europe/Berlin", label: "Berlin" }] },
    { region: "Other", zones: [{ id: "UTC", label: "UTC" }] },
  ]);
});

test("cities use their current names", () => {
  const [asia] = groupTimeZones(["Asia/Saigon", "Asia/Calcutta", "Asia/Hong_Kong"], "Asia/Saigon");
  expect(asia?.zones.map(({ id, label }) => [id, label])).toEqual([
    ["Asia/Saigon", "Ho Chi Minh City"],
    ["Asia/Hong_Kong", "Hong Kong"],
    ["Asia/Calcutta", "Kolkata"],
  ]);
});

test("selected zone stays in the list even if unknown", () => {
  const groups = groupTimeZones(["Europe/Berlin"], "Mars/Olympus_Mons");
  expect(groups.flatMap(({ zones }) => zones.map(({ id }) => id))).toContain("Mars/Olympus_Mons");
});
