import { expect, test, vi } from "vitest";
import { formatTimeAgo, formatTimeUntil } from "../src/time/format.ts";

vi.stubGlobal("navigator", { language: "en-GB" });

const now = Date.parse("2026-11-23T12:00:00Z");

test.each([
  ["2026-11-23T11:59:30Z", "just now"],
  ["2026-11-23T11:58:00Z", "2 min ago"],
  ["2026-11-23T09:10:00Z", "2 hr ago"],
  ["2026-11-22T10:00:00Z", "yesterday"],
  ["2026-11-18T10:00:00Z", "5 days ago"],
  ["2026-03-03T10:00:00Z", "3 Mar 2026"],
  ["2026-11-23T12:00:20Z", "just now"],
])("formats past time %s as %s", (at, expected) => expect(formatTimeAgo(at, now)).toBe(expected));

test.each([
  ["2026-11-30T12:00:00Z", "in 7 days"],
  ["2026-11-24T11:00:00Z", "in 23 hr"],
  ["2026-11-23T12:00:10Z", "in 1 min"],
  ["2026-11-23T11:59:59Z", "expired"],
])("formats expiry %s as %s", (at, expected) => expect(formatTimeUntil(at, now)).toBe(expected));
