import { expect, test } from "vitest";
import type { Delivery } from "../src/api/types.ts";
import { whoWasTold } from "../src/features/inbox/chat/told.ts";

/** "Sam delivered", "Ana sent mail". */
function line(...notices: string[]): string {
  const deliveries = notices.map((notice) => {
    const [name, step, provider = "twilio"] = notice.split(" ");
    return { recipient: name ? { id: name, name } : null, step, provider } as Delivery;
  });
  const { told, others } = whoWasTold(deliveries);
  return others ? `${told} · ${others}` : told;
}

test("each person stands once, and nobody is said to be texted who was not", () => {
  expect(line("Sam failed", "Sam delivered", "Sam sent mail", "Ana not_sent")).toBe(
    "Texted Sam · 1 person not notified",
  );
  expect(line("Sam failed", "Sam sent mail", "Ana queued")).toBe("Emailed Sam · Notification queued for Ana");
  expect(line("Sam simulated", "Ana unknown")).toBe("Status unknown for Ana · Logged only for Sam");
  expect(line("A sent", "B sent", "C sent", "D sent")).toBe("Texted A, B, and 2 others");
  expect(line("Sam failed")).toBe("No one was texted · delivery failed");
  expect(line(" not_sent")).toBe("No one was texted");
});

test("an alert is no text, and one that failed is no failed text", () => {
  expect(line("Sam delivered push", "Sam not_sent", "Ana sent push", "Ana queued")).toBe(
    "Push delivered to Sam · Push sent to Ana",
  );
  expect(line("Sam failed push", "Sam delivered")).toMatch(/^Texted Sam/);
  expect(line("Sam failed push", "Sam not_sent")).toBe("No one was texted");
});

test("a call is no text, and one that failed is no failed text", () => {
  expect(line("Sam sent", "Sam delivered call", "Ana not_sent")).toBe(
    "Texted Sam · Called Sam · 1 person not notified",
  );
  expect(line("Sam failed call", "Sam not_sent")).toBe("No one was texted");
});
