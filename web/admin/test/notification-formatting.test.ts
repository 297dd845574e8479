import { formatPhone } from "@deskbell/core/phone.ts";
import { formatLogTime } from "@deskbell/core/time/format.ts";
import { setCountry } from "@deskbell/core/time/locale.ts";
import * as fc from "fast-check";
import { describe, expect, it, onTestFinished } from "vitest";
import { describeResend } from "../src/features/notifications/log/format.ts";
import { formatNoticeTypes } from "../src/features/notifications/recipients/format-notice-types.ts";
import { parseNotificationsSearch } from "../src/features/notifications/search-params.ts";
import { deliveryStages } from "../src/features/notifications/send-test/stages.ts";
import {
  DELIVERY_STEPS,
  formatPrice,
  formatTotal,
  multiplyMoney,
} from "../src/features/notifications/strings.ts";
import type { Delivery, DeliveryStep } from "../src/features/notifications/types.ts";

describe("money", () => {
  it("shows extra decimals only for small amounts", () => {
    expect(formatPrice({ amount: "0.0083", currency: "USD" })).toBe("$0.0083");
    expect(formatPrice({ amount: "12.50", currency: "EUR" })).toBe("€12.50");
    expect(formatPrice({ amount: "0.00", currency: "USD" })).toBe("$0.00");
    expect(formatPrice({ amount: "3.1415", currency: "USD" })).toBe("$3.14");
    expect(formatPrice({ amount: "1.00", currency: "not a currency" })).toBe("1.00 not a currency");
    expect(formatTotal({ amount: "0.0996", currency: "USD" })).toBe("$0.10");
    expect(formatTotal({ amount: "0.0083", currency: "USD" })).toBe("$0.0083");
  });

  it("is multiplied exactly", () => {
    expect(multiplyMoney({ amount: "0.0083", currency: "USD" }, 3).amount).toBe("0.024900");
    fc.assert(
      fc.property(fc.integer({ min: 0, max: 1e9 }), fc.integer({ min: 0, max: 1e5 }), (millionths, count) => {
        const amount = `${Math.floor(millionths / 1e6)}.${String(millionths % 1e6).padStart(6, "0")}`;
        const product = multiplyMoney({ amount, currency: "USD" }, count).amount.replace(".", "");
        expect(BigInt(product)).toBe(BigInt(millionths) * BigInt(count));
      }),
    );
  });
});

it("groups phone number digits without dropping any", () => {
  expect(formatPhone("+14155552671")).toBe("+1 415 555 2671");
  expect(formatPhone("+442071838750")).toBe("+442071838750");
  expect(formatPhone("+1••••••••71")).toBe("+1••••••••71");
});

it("omits the country code for domestic numbers only", () => {
  for (const typed of ["4155552671", "1-415-555-2671", "+1 415 555 2671", "415.555.2671"]) {
    expect(formatPhone(typed, "US")).toBe("(415) 555-2671");
  }
  expect(formatPhone("415-555-2671 x12", "US")).toBe("415-555-2671 x12");
  expect(formatPhone("+447700900133", "GB")).toBe("07700 900133");
  expect(formatPhone("+14155552671", "GB")).toBe("+1 415 555 2671");
  expect(formatPhone("+14155552671", null)).toBe("+1 415 555 2671");
});

it("summarizes notification preferences", () => {
  expect(formatNoticeTypes(null)).toBe("All types");
  expect(formatNoticeTypes([])).toBe("Tests only");
  expect(formatNoticeTypes(["unassigned_chat", "urgent_chat"])).toBe("Urgent, Unanswered");
});

describe("test notification progress", () => {
  const accepted = { attempts: [{ id: "1", number: 1, segments: 1, started_at: "", sid: "SM1" }] };
  const titles = (step: DeliveryStep, { attempts }: Pick<Delivery, "attempts"> = accepted) =>
    deliveryStages({ step, attempts })?.map(({ title }) => title);

  it("has three stages and shows Delivered only after delivery", () => {
    for (const step of DELIVERY_STEPS.filter((value) => value !== "simulated" && value !== "not_sent")) {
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
  expect(parseNotificationsSearch({ tab: "log", q: 415, ...known })).toEqual({ q: "415", ...known });
  expect(
    parseNotificationsSearch({ step: "<script>", kind: 7, recipient_id: {}, days: "2026-13-01" }),
  ).toEqual({});
  expect(parseNotificationsSearch({ q: "x".repeat(101) }).q).toHaveLength(100);
});

it("adds the weekday, date, and year as timestamps age", () => {
  setCountry("GB");
  onTestFinished(() => setCountry(null));
  const now = new Date(2026, 10, 23, 15, 0, 0).getTime();
  const at = (...date: [number, number, number, number, number]) => new Date(...date).toISOString();
  expect(formatLogTime(at(2026, 10, 23, 14, 2), now)).toBe("14:02");
  expect(formatLogTime(at(2026, 10, 20, 14, 2), now)).toMatch(/^Fri /);
  expect(formatLogTime(at(2026, 10, 3, 14, 2), now)).toMatch(/^3 Nov /);
  expect(formatLogTime(at(2025, 10, 3, 14, 2), now)).toMatch(/^3 Nov 2025 /);
  expect(describeResend("something_new")).toBe("something_new");
});
