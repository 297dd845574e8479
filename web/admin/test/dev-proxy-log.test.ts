import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";

test("proxy error log redacts chat link tokens and form keys", async () => {
  const caddyfile = await readFile(new URL("../../../deploy/caddy/Caddyfile", import.meta.url), "utf8");
  const [, pattern = "", replacement = ""] = /request>uri regexp "(.+)" "(.+)"/.exec(caddyfile) ?? [];
  expect(pattern).not.toBe("");
  const redact = (path: string) => path.replace(new RegExp(pattern, "g"), replacement);
  for (const path of [
    "/forms/Zm9v",
    "/c/Zm9v",
    "/api/v1/links/Zm9v",
    "/r/Zm9vYmFy-_1/messages",
    "/r/Zm9vYmFy-_1?from=sms",
  ]) {
    expect(redact(path)).not.toContain("Zm9v");
  }
  expect(redact("/api/v1/widget")).toBe("/api/v1/widget");
  expect(caddyfile, "a page's address stands in Referer, too").toContain("request>headers delete");
});
