// @vitest-environment happy-dom
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { applyAccent, luminance } from "../src/loader/color.ts";

const hex = fc.integer({ min: 0, max: 0xffffff }).map((number) => `#${number.toString(16).padStart(6, "0")}`);

function appliedColors(color: string): { accent: string; text: string } {
  const element = document.createElement("div");
  applyAccent(element, color);
  const value = (name: string) => element.style.getPropertyValue(name);
  return { accent: value("--deskbell-accent"), text: value("--deskbell-on-accent") };
}

test("text has 4.5:1 contrast on every accent", () => {
  fc.assert(
    fc.property(hex, (color) => {
      const [dark, light] = [luminance(color), luminance(appliedColors(color).text)].sort(
        (a, b) => a - b,
      ) as [number, number];
      expect((light + 0.05) / (dark + 0.05)).toBeGreaterThanOrEqual(4.5);
    }),
    { numRuns: 5_000 },
  );
});

test("short and long hex have the same luminance", () => {
  expect(luminance("#f80")).toBeCloseTo(luminance("#ff8800"), 10);
  expect(luminance("#ffffff")).toBeCloseTo(1, 5);
});

test.each(["red", "#12345", "#ggg", "url(x)", "#fff;}", ""])("ignores invalid color %s", (color) => {
  expect(appliedColors(color)).toEqual({ accent: "", text: "" });
});
