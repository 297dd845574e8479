/** Builds third-party pages that embed the widget alongside real libraries. */
import { readFileSync } from "node:fs";
import type { FakeServer } from "./fake/server.ts";

export const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

/** A page without the widget. */
export const plainPage = (body: string, head = "") =>
  `<!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
  <title>Shop</title><link rel="icon" href="data:,">${head}</head><body><main>${body}</main></body></html>`;

export const pageWithWidget = (chat: FakeServer, body = "<h1>Shop</h1>", head = "") =>
  plainPage(body, `${head}<script src="${chat.url}/widget.js" async></script>`);

/** Builds a token for `identify`. The fake server doesn't check the signature. */
export const fakeJwt = (claims: object) =>
  [{ alg: "HS256" }, claims, "signed"]
    .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
    .join(".");

/** Serves a file from node_modules and returns the tag that loads it. */
export function serveLibrary(site: FakeServer, file: string): string {
  const isStyle = file.endsWith(".css");
  const text = readFileSync(new URL(`../node_modules/${file}`, import.meta.url), "utf8");
  site.addPage(`/${file}`, text, { "Content-Type": isStyle ? "text/css" : "text/javascript" });
  return isStyle ? `<link rel="stylesheet" href="/${file}">` : `<script src="/${file}"></script>`;
}
