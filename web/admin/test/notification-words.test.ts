import fc from "fast-check";
import { describe, expect, it, onTestFinished } from "vitest";
import { resent, when } from "../src/features/notifications/log/when.ts";
import { wishes } from "../src/features/notifications/recipients/wishes.ts";
import { notificationsSearch } from "../src/features/notifications/search.ts";
import { stagesOf } from "../src/features/notifications/test/steps.ts";
import type { Delivery, Step } from "../src/features/notifications/types.ts";
import { price, readable, STEPS, sum, times, written } from "../src/features/notifications/words.ts";
import { setCountry } from "../src/ui/locale.ts";

describe("money", () => {
  it("shows extra decimals only for small amounts", () => {
    expect(price({ amount: "0.0083", currency: "USD" })).toBe("$0.0083");
    expect(price({ amount: "12.50", currency: "EUR" })).toBe("€12.50");
    expect(price({ amount: "0.00", currency: "USD" })).toBe("$0.00");
    expect(price({ amount: "3.1415", currency: "USD" })).toBe("$3.14");
    expect(price({ amount: "1.00", currency: "not a currency" })).toBe("1.00 not a currency");
    expect(sum({ amount: "0.0996", currency: "USD" })).toBe("$0.10");
    expect(sum({ amount: "0.0083", currency: "USD" })).toBe("$0.0083");
  });

  it("is multiplied exactly", () => {
    expect(times({ amount: "0.0083", currency: "USD" }, 3).amount).toBe("0.024900");
    fc.assert(
      fc.property(fc.integer({ min: 0, max: 1e9 }), fc.integer({ min: 0, max: 1e5 }), (millionths, count) => {
        const amount = `${Math.floor(millionths / 1e6)}.${String(millionths % 1e6).padStart(6, "0")}`;
        const product = times({ amount, currency: "USD" }, count).amount.replace(".", "");
        expect(BigInt(product)).toBe(BigInt(millionths) * BigInt(count));
      }),
    );
  });
});

it("groups phone number digits without dropping any", () => {
  expect(readable("+14155552671")).toBe("+1 415 555 2671");
  expect(readable("+442071838750")).toBe("+442071838750");
  expect(readable("+1••••••••71")).toBe("+1••••••••71");
});

it("omits the country code for domestic numbers only", () => {
  expect(written("+447700900133", "GB")).toBe("07700 900133");
  expect(written("+14155552671", "GB")).toBe("+1 415 555 2671");
  expect(written("+14155552671", null)).toBe("+1 415 555 2671");
});

it("summarizes notification preferences", () => {
  expect(wishes(null)).toBe("All types");
  expect(wishes([])).toBe("Tests only");
  expect(wishes(["unassigned_chat", "urgent_chat"])).toBe("Urgent, Unanswered");
});

describe("test notification progress", () => {
  const taken = { attempts: [{ id: "1", number: 1, segments: 1, started_at: "", sid: "SM1" }] };
  const titles = (step: Step, { attempts }: Pick<Delivery, "attempts"> = taken) =>
    stagesOf({ step, attempts })?.map(({ title }) => title);

  it("has three stages and shows Delivered only after delivery", () => {
    for (const step of STEPS.filter((one) => one !== "simulated" && one !== "not_sent")) {
      expect(titles(step)).toHaveLength(3);
      expect(titles(step)?.indexOf("Delivered")).toBe(step === "delivered" ? 2 : -1);
    }
  });

  it("has no stages for simulated or skipped texts", () => {
    expect(titles("simulated")).toBeUndefined();
    expect(titles("not_sent")).toBeUndefined();
  });

  it("distinguishes provider failures from carrier failures", () => {
    expect(titles("failed")).toEqual(["Ready", "Sent", "Not delivered"]);
    expect(titles("failed", { attempts: [] })).toEqual(["Ready", "Not sent", "Not delivered"]);
  });
});

it("drops invalid delivery log query parameters", () => {
  const known = { step: "failed", kind: "new_chat", days: "2026-11-23", missed: true };
  expect(notificationsSearch({ tab: "log", q: 415, ...known })).toEqual({ q: "415", ...known });
  expect(notificationsSearch({ step: "<script>", kind: 7, recipient_id: {}, days: "2026-13-01" })).toEqual(
    {},
  );
  expect(notificationsSearch({ q: "x".repeat(101) }).q).toHaveLength(100);
});

it("adds the weekday, date, and year as timestamps age", () => {
  setCountry("GB");
  onTestFinished(() => setCountry(null));
  const now = new Date(2026, 10, 23, 15, 0, 0).getTime();
  const at = (...date: [number, number, number, number, number]) => new Date(...date).toISOString();
  expect(when(at(2026, 10, 23, 14, 2), now)).toBe("14:02");
  expect(when(at(2026, 10, 20, 14, 2), now)).toMatch(/^Fri /);
  expect(when(at(2026, 10, 3, 14, 2), now)).toMatch(/^3 Nov /);
  expect(when(at(2025, 10, 3, 14, 2), now)).toMatch(/^3 Nov 2025 /);
  expect(resent("something_new")).toBe("something_new");
});
