import type { Delivery } from "@deskbell/core/api/types.ts";
import { expect, test } from "vitest";
import { summarizeNotices } from "../src/features/inbox/chat/timeline/notice-summary.ts";

/** Each argument is "name step [provider]", such as "Sam delivered" or "Ana sent mail". */
function summarize(...notices: string[]): string {
  const deliveries = notices.map((notice) => {
    const [name, step, provider = "twilio"] = notice.split(" ");
    return { recipient: name ? { id: name, name } : null, step, provider } as Delivery;
  });
  const { summary: told, others } = summarizeNotices(deliveries);
  return others ? `${told} · ${others}` : told;
}

test("summary lists each person once, with their actual status", () => {
  expect(summarize("Sam failed", "Sam delivered", "Sam sent mail", "Ana failed")).toBe(
    "Texted Sam · 1 person not notified",
  );
  expect(summarize("Sam failed", "Sam sent mail", "Ana queued")).toBe(
    "Emailed Sam · Notification queued for Ana",
  );
  expect(summarize("Sam simulated", "Ana unknown")).toBe("Status unknown for Ana · Logged only for Sam");
  expect(summarize("A sent", "B sent", "C sent", "D sent")).toBe("Texted A, B, and 2 others");
  expect(summarize("Sam failed")).toBe("No one was texted · delivery failed");
  expect(summarize(" not_sent")).toBe("No one was texted");
});

test("push notifications don't count as sent or failed texts", () => {
  expect(summarize("Sam delivered push", "Sam not_sent", "Ana sent push", "Ana queued")).toBe(
    "Push delivered to Sam · Push sent to Ana",
  );
  expect(summarize("Sam failed push", "Sam delivered")).toMatch(/^Texted Sam/);
  expect(summarize("Sam failed push", "Sam not_sent")).toBe("No one was texted");
});

test("calls don't count as sent or failed texts", () => {
  expect(summarize("Sam sent", "Sam delivered call", "Ana not_sent")).toBe("Texted Sam · Called Sam");
  expect(summarize("Sam failed call", "Sam not_sent")).toBe("No one was texted");
});

test("a skipped person is mentioned only if the reason needs attention", () => {
  const others = (is_routine: boolean) =>
    summarizeNotices([
      { recipient: { name: "Sam" }, step: "sent", provider: "twilio" },
      { recipient: { name: "Ana" }, step: "not_sent", provider: "twilio", explanation: { is_routine } },
    ] as Delivery[]).others;

  expect(others(true)).toBe("");
  expect(others(false)).toBe("1 person not notified");
});
