/** @jsxImportSource react */
// @vitest-environment happy-dom
import { act, StrictMode } from "react";
import { createRoot, hydrateRoot, type Root } from "react-dom/client";
import { renderToString } from "react-dom/server";
import { afterEach, beforeEach, expect, expectTypeOf, test, vi } from "vitest";
import type { Settings } from "../../widget/src/contract.ts";
import type { DeskbellChatProps } from "../src/index.tsx";

const SRC = "https://chat.example/widget.js";
const page = globalThis as unknown as { deskbell?: unknown[]; IS_REACT_ACT_ENVIRONMENT: boolean };

let DeskbellChat: typeof import("../src/index.tsx").DeskbellChat;
let root: Root;
const scripts = () => [...document.querySelectorAll("script")];

beforeEach(async () => {
  page.IS_REACT_ACT_ENVIRONMENT = true;
  vi.useFakeTimers();
  vi.resetModules();
  delete page.deskbell;
  document.head.replaceChildren();
  document.body.innerHTML = "<div id=root></div>";
  // Insert the script element without fetching it.
  vi.spyOn(document.head, "append").mockImplementation((...nodes) => {
    for (const node of nodes) {
      (node as HTMLScriptElement).type = "text/plain";
      document.head.appendChild(node as Node);
    }
  });
  ({ DeskbellChat } = await import("../src/index.tsx"));
  root = createRoot(document.getElementById("root") as HTMLElement);
});

afterEach(() => {
  vi.useRealTimers();
});

test("loads the widget once and forwards props", async () => {
  await act(() => root.render(<DeskbellChat src={SRC} colour="#0b5c8a" locale="de" nonce="abc" />));
  expect(scripts().map(({ src, async, nonce }) => [src, async, nonce])).toEqual([[SRC, true, "abc"]]);
  expect(page.deskbell).toEqual([["show"], ["update", { colour: "#0b5c8a", locale: "de" }]]);
});

test("ignores an element with the ID deskbell", async () => {
  Object.assign(page, { deskbell: document.createElement("div") });
  await act(() => root.render(<DeskbellChat src={SRC} />));
  expect(page.deskbell).toEqual([["show"], ["update", {}]]);
});

test("sends updates only when props change", async () => {
  await act(() => root.render(<DeskbellChat src={SRC} position="left" />));
  await act(() => root.render(<DeskbellChat src={SRC} position="left" />));
  expect(page.deskbell).toHaveLength(2);
  await act(() => root.render(<DeskbellChat src={SRC} position="right" />));
  expect(page.deskbell?.[2]).toEqual(["update", { position: "right" }]);
  expect(scripts()).toHaveLength(1);
});

test("resets between visitors", async () => {
  await act(() => root.render(<DeskbellChat src={SRC} name="Ann" phone="415 555 0001" />));
  await act(() => root.render(<DeskbellChat src={SRC} />));
  await act(() => root.render(<DeskbellChat src={SRC} name="Ben" />));
  expect(page.deskbell?.slice(2)).toEqual([
    ["identify", { name: "Ann", phone: "415 555 0001" }],
    ["reset"],
    ["identify", { name: "Ben" }],
  ]);
});

test("identifies by token, forwards refreshed tokens, and resets when the token is removed", async () => {
  await act(() => root.render(<DeskbellChat src={SRC} token="first" />));
  await act(() => root.render(<DeskbellChat src={SRC} token="fresh" />));
  await act(() => root.render(<DeskbellChat src={SRC} />));
  expect(page.deskbell?.slice(1)).toEqual([
    ["update", {}],
    ["identify", { token: "first" }],
    ["identify", { token: "fresh" }],
    ["reset"],
  ]);
});

test("subscribes once and calls the latest handler while mounted", async () => {
  const first = vi.fn();
  const second = vi.fn();
  await act(() => root.render(<DeskbellChat src={SRC} button="none" label="Ask us" onUnread={first} />));
  await act(() => root.render(<DeskbellChat src={SRC} button="none" label="Ask us" onUnread={second} />));
  expect(page.deskbell).toEqual([
    ["show"],
    ["on", "unread", expect.any(Function)],
    ["update", { button: "none", label: "Ask us" }],
  ]);
  const [, [, , listener]] = page.deskbell as [unknown, [string, string, (count: number) => void]];
  listener(2);
  await act(() => root.render(null));
  listener(3);
  expect([first.mock.calls, second.mock.calls]).toEqual([[], [[2]]]);
});

test("hides on unmount and shows on remount", async () => {
  await act(() => root.render(<DeskbellChat src={SRC} />));
  await act(() => root.render(null));
  vi.runAllTimers();
  expect(page.deskbell?.at(-1)).toEqual(["hide"]);
  await act(() => root.render(<DeskbellChat src={SRC} />));
  expect(page.deskbell?.slice(-2)).toEqual([["show"], ["update", {}]]);
  expect(scripts()).toHaveLength(1);
});

test("tolerates strict mode's double mount", async () => {
  await act(() =>
    root.render(
      <StrictMode>
        <DeskbellChat src={SRC} />
      </StrictMode>,
    ),
  );
  vi.runAllTimers();
  expect(scripts()).toHaveLength(1);
  expect(page.deskbell).not.toContainEqual(["hide"]);
});

test("renders nothing on the server and hydrates without errors", async () => {
  const layout = (
    <main>
      <h1>Shop</h1>
      <DeskbellChat src={SRC} />
    </main>
  );
  const html = renderToString(layout);
  expect(html).toBe("<main><h1>Shop</h1></main>");
  expect(page.deskbell).toBeUndefined();
  const consoleError = vi.spyOn(console, "error").mockImplementation(() => undefined);
  const container = document.createElement("div");
  container.innerHTML = html;
  await act(() => hydrateRoot(container, layout));
  expect(consoleError).not.toHaveBeenCalled();
  expect(scripts()).toHaveLength(1);
});

test("retries after the script fails to load", async () => {
  await act(() => root.render(<DeskbellChat src={SRC} />));
  scripts()[0]?.onerror?.(new Event("error"));
  expect(scripts()).toHaveLength(0);
  await act(() => root.render(<DeskbellChat key="again" src={SRC} />));
  expect(scripts()).toHaveLength(1);
});

test("props match the widget's settings type", () => {
  expectTypeOf<
    Omit<DeskbellChatProps, "src" | "nonce" | "loggedOut" | `on${string}`>
  >().toEqualTypeOf<Settings>();
});
