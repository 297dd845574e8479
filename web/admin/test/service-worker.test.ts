import { expect, test } from "vitest";
import { strategyFor } from "../src/worker/fetch-strategy.ts";

const ORIGIN = "https://desk.example";
const SHELL = new Set(["/index.html", "/assets/app-1a2b.js", "/icon.svg"]);
const resolveSource = (path: string, { method = "GET", mode = "no-cors" } = {}) =>
  strategyFor({ method, mode, url: new URL(path, ORIGIN).href }, ORIGIN, SHELL);

test.each([
  ["/inbox", "navigate", "page"],
  ["/", "navigate", "page"],
  ["/invite", "navigate", "page"],
  ["/assets/app-1a2b.js", "no-cors", "file"],
  ["/icon.svg", "no-cors", "file"],
  ["/assets/app-of-another-release.js", "no-cors", "network"],
  ["/icon.svg?v=2", "no-cors", "network"],
  ["/sw.js", "no-cors", "network"],
  ["/api/v1/me", "cors", "network"],
  ["/api/v1/live", "websocket", "network"],
  ["/r/abc", "navigate", "network"],
  ["/r/chat", "navigate", "network"],
  ["/healthz", "navigate", "network"],
  ["/docs", "navigate", "network"],
  ["https://elsewhere.example/icon.svg", "no-cors", "network"],
])("%s (%s) is served from: %s", (path, mode, expected) =>
  expect(resolveSource(path, { mode })).toBe(expected),
);

test("paths that only share a prefix with a server route are pages", () => {
  expect(resolveSource("/reports", { mode: "navigate" })).toBe("page");
  expect(resolveSource("/apiary", { mode: "navigate" })).toBe("page");
});

test("POST requests bypass the cache", () => {
  expect(resolveSource("/", { method: "POST", mode: "navigate" })).toBe("network");
});
