import { expect, test } from "vitest";
import {
  formatBytes,
  sortedIssues,
  summarizeHealth,
  toFinding,
  toSeverity,
} from "../src/features/health/strings.ts";

const check = (status: "ok" | "warning" | "alarm") => ({
  part: "sms" as const,
  label: "Texts",
  status,
  title: "",
  needs_server_access: false,
});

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

test("formats sizes", () => {
  expect([formatBytes(412), formatBytes(1_250)]).toEqual(["412 bytes", "1.3 kB"]);
});

test("leaves fixes on the server to its administrator", () => {
  const problem = { ...check("alarm"), title: "texts are off", remedy: "Turn them on." };
  expect(toFinding(problem)).toMatchObject({
    title: "Texts are off.",
    remedy: "Turn them on.",
    technical: "",
  });
  expect(toFinding({ ...problem, needs_server_access: true })).toMatchObject({
    remedy: "This needs a change on the server.",
    technical: "Turn them on.",
  });
});

test("sorts problems by severity", () => {
  const all = [check("warning"), check("ok"), check("alarm")].map(toFinding);
  expect(sortedIssues(all).map(({ severity: standing }) => standing)).toEqual(["bad", "warning"]);
});
