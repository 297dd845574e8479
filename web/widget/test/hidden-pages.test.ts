import { expect, test } from "vitest";
import { matchesPath } from "../src/loader-extras/hidden-pages.ts";

test.each([
  ["/shop", ["/shop", "/shop/", "/shop/cart", "/SHOP"], ["/", "/shopping", "/my/shop"]],
  ["/", ["/"], ["/shop"]],
  ["/*", ["/", "/shop"], []],
  ["/shop/*", ["/shop/cart"], ["/shop", "/shopping/cart"]],
  ["/*/cart", ["/de/cart", "/de/shop/cart/pay"], ["/cart", "/de/carts"]],
  ["/a.html", ["/a.html"], ["/a-html"]],
  ["/c++(1", ["/c++(1"], ["/cc1"]],
  [
    "/über uns",
    ["/%C3%BCber%20uns", "/%C3%9Cber%20Uns/team"],
    ["/uber%20uns", "/%", "/%C3", "/%FCber%20uns"],
  ],
  ["/ü/100%", ["/%C3%BC/100%", "/%C3%BC/100%25"], ["/%C3%BC/100"]],
  ["/b%c3%a4der", ["/B%C3%A4der"], ["/bader"]],
])("%s matches %j but not %j", (entry, matching, others) => {
  expect([...matching, ...others].filter((path) => matchesPath(["/other", entry], path))).toEqual(matching);
});
