/** Pages of other people's websites, with the libraries that they really use. */
import { readFileSync } from "node:fs";
import type { FakeServer } from "./fake/server.ts";

export const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

/** A page without the chat. */
export const plain = (body: string, head = "") =>
  `<!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
  <title>Shop</title><link rel="icon" href="data:,">${head}</head><body><main>${body}</main></body></html>`;

export const withChat = (chat: FakeServer, body = "<h1>Shop</h1>", head = "") =>
  plain(body, `${head}<script src="${chat.url}/widget.js" async></script>`);

/** As a website hands it to `identify`. The fake server checks no signature. */
export const tokenOf = (claims: object) =>
  [{ alg: "HS256" }, claims, "signed"]
    .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
    .join(".");

/** Serves a file of an installed package, and gives the tag that loads it. */
export function library(site: FakeServer, file: string): string {
  const isStyle = file.endsWith(".css");
  const text = readFileSync(new URL(`../node_modules/${file}`, import.meta.url), "utf8");
  site.page(`/${file}`, text, { "Content-Type": isStyle ? "text/css" : "text/javascript" });
  return isStyle ? `<link rel="stylesheet" href="/${file}">` : `<script src="/${file}"></script>`;
}
