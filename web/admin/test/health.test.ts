import { expect, test } from "vitest";
import {
  componentName,
  formatBytes,
  sortedIssues,
  summarizeHealth,
  toFinding,
  toSeverity,
} from "../src/features/health/strings.ts";

const check = (status: "ok" | "warning" | "alarm") => ({ part: "sms" as const, status, title: "" });

test("summary reports the worst status", () => {
  expect(summarizeHealth([check("ok"), check("ok")]).severity).toBe("good");
  expect(summarizeHealth([check("ok"), check("warning")]).severity).toBe("warning");
  expect(summarizeHealth([check("warning"), check("alarm"), check("ok")])).toEqual({
    severity: "bad",
    text: "Something isn't working.",
  });
});

test("treats unknown statuses as warnings", () => {
  expect(toSeverity("strange")).toBe("warning");
  expect(toSeverity("failed")).toBe("bad");
});

test("formats component names and sizes", () => {
  expect(componentName("dead_letters")).toBe("Failed events");
  expect(componentName("public_addresses")).toBe("Public URLs");
  expect(componentName("Broker")).toBe("Message queue");
  expect([formatBytes(412), formatBytes(1_250)]).toEqual(["412 bytes", "1.3 kB"]);
});

test("separates technical details and still suggests a next step", () => {
  const title = "Nobody is texted. The broker cannot be reached.";
  expect(
    toFinding("broker", { status: "alarm", title, remedy: "Set AMQP_URL. Then restart." }),
  ).toMatchObject({
    title: "Nobody is texted.",
    remedy: "Contact your server administrator.",
    technical: "The broker cannot be reached. Set AMQP_URL. Then restart.",
  });
  const plain = { status: "warning", title: "texts are off", remedy: "They send START." };
  expect(toFinding("sms", plain)).toMatchObject({
    title: "Texts are off.",
    remedy: plain.remedy,
    technical: "",
  });
});

test("sorts problems by severity", () => {
  const all = [check("warning"), check("ok"), check("alarm")].map((result) => toFinding(result.part, result));
  expect(sortedIssues(all).map(({ severity: standing }) => standing)).toEqual(["bad", "warning"]);
});
