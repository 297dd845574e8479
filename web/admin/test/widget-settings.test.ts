import { describe, expect, test } from "vitest";
import { isHexColor, toLongHex } from "../src/features/widget-settings/colors.ts";
import { isInsecure, parseOrigin } from "../src/features/widget-settings/origins.ts";

describe("website origin parsing", () => {
  test.each([
    ["https://www.shop.example", "https://www.shop.example"],
    ["www.shop.example/contact?x=1#top", "https://www.shop.example"],
    ["  HTTPS://Shop.Example  ", "https://shop.example"],
    ["http://localhost:3000/demo", "http://localhost:3000"],
    ["https://shop.example:443", "https://shop.example"],
    ["https://bücher.example", "https://xn--bcher-kva.example"],
    ["shop.example:8443", "https://shop.example:8443"],
    ["http://[2001:db8::1]:8080/", "http://[2001:db8::1]:8080"],
    ["*.Shop.example/", "https://*.shop.example"],
  ])("normalizes %s", (input, origin) => expect(parseOrigin(input)).toEqual({ origin }));

  test.each([
    "",
    "   ",
    "*",
    "shop",
    "https://",
    "https://*.example",
    "https://www.*.shop.example",
    "https://*shop.example",
    "javascript://shop.example/%0Aalert(1)",
    "ftp://shop.example",
    "https://user:secret@shop.example",
    "data:text/html,x",
    "shop .example",
  ])("rejects %j with a reason", (input) =>
    expect(parseOrigin(input)).toEqual({ error: expect.stringMatching(/\.$/) }),
  );

  test.each([
    ["[::1]:3000", false],
    ["127.0.0.1", false],
    ["[2001:db8::1]", true],
    ["127.shop.example", true],
  ])("HTTP on %s is insecure: %s", (host, expected) => expect(isInsecure(`http://${host}`)).toBe(expected));

  test("treats HTTP as safe only on localhost", () => {
    expect(isInsecure("http://shop.example")).toBe(true);
    expect(isInsecure("http://localhost:3000")).toBe(false);
    expect(isInsecure("https://shop.example")).toBe(false);
    expect(isInsecure("http://*.shop.example")).toBe(true);
  });
});

test("colors accept short and long hex forms", () => {
  expect(isHexColor("#0f6b66") && isHexColor("#ABC")).toBe(true);
  expect(["0f6b66", "#12", "#12345", "red", "#0f6b66;", "#ggg"].some(isHexColor)).toBe(false);
  expect(toLongHex("#Ab3")).toBe("#aabb33");
  expect(toLongHex("nothing")).toMatch(/^#[\da-f]{6}$/);
});
