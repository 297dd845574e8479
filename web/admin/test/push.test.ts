import * as fc from "fast-check";
import { expect, test } from "vitest";
import { claimResultNotification } from "../src/worker/claim-result-notification.ts";
import { parsePush } from "../src/worker/push-payload.ts";

const push = (deskbell: object = {}, notification: object = {}) =>
  parsePush(
    JSON.stringify({
      app_badge: 3,
      notification: {
        title: "Ada",
        body: "Hello",
        navigate: "https://desk.example/inbox/7",
        tag: "chat-7",
        timestamp: 5,
        ...notification,
      },
      deskbell: { delivery: "d", device: "e", chat: "7", kind: "new_chat", ...deskbell },
    }),
    9,
  );

test("push payload becomes an audible notification with a badge and a receipt", () => {
  expect(push()).toMatchObject({
    title: "Ada",
    options: {
      body: "Hello",
      tag: "chat-7",
      timestamp: 5,
      renotify: true,
      data: { path: "/inbox/7", chat: "7" },
    },
    badge: 3,
    receipt: { delivery: "d", device: "e" },
  });
});

test("only a single waiting chat gets actions, and claim notifications are silent", () => {
  expect(push({ kind: "urgent_chat" }).options.actions).toHaveLength(2);
  expect(push({ chat: null }).options.actions).toEqual([]);
  expect(push({ kind: "follow_up" }).options.actions).toEqual([]);
  expect(push({ kind: "customer_reply", own: true }).options.actions).toMatchObject([{ action: "answer" }]);
  expect(push({ kind: "chat_taken" }).options).toMatchObject({ actions: [], renotify: false, silent: true });
  expect(push({ kind: "new_chat" }).options.silent).toBe(false);
});

test.each(["https://other.example//other.example", "javascript:alert(1)", "//other.example", 7])(
  "invalid URL %s falls back to the chat's path",
  (navigate) => expect(push({}, { navigate }).options.data.path).toBe("/inbox/7"),
);

test.each([undefined, "", "{", "null", "[]", '{"notification":{"title":" "},"app_badge":-1}'])(
  "malformed payload %s shows the default notification",
  (text) =>
    expect(parsePush(text, 9)).toMatchObject({
      title: "New chat message",
      options: { tag: "deskbell", data: { path: "/inbox" } },
      badge: null,
      receipt: null,
    }),
);

test("any payload yields a title, a tag, and an admin panel path", () => {
  const anyJson = fc.jsonValue();
  fc.assert(
    fc.property(
      fc.record({ chat: anyJson, kind: anyJson }),
      fc.record({ title: anyJson, tag: anyJson, navigate: anyJson }),
      (metadata, notification) => {
        const { title, options } = push(metadata, notification);
        expect(`${title.length > 0} ${options.tag.length > 0} ${options.data.path}`).toMatch(
          /^true true \/[\w-]/,
        );
      },
    ),
  );
});

test.each([
  [200, null, "You claimed this chat.", undefined],
  [
    409,
    { code: "already_claimed", detail: "Ben has already claimed this chat" },
    "Ben has already claimed this chat.",
    undefined,
  ],
  [401, null, "Couldn't claim this chat while logged out. Tap to log in.", undefined],
  [404, null, "Couldn't claim this chat. Tap to open it.", undefined],
  [503, null, "Couldn't claim this chat due to a server error. Tap to try again.", true],
])("claim action handles status %i", (status, body, message, canRetry) => {
  const { options } = claimResultNotification("Ada", "7", { status, body });
  expect([options.body, options.tag, options.data.takeAgain]).toEqual([message, "chat-7", canRetry]);
});
