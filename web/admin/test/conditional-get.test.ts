import { expect, test } from "vitest";
import { withConditionalGet } from "../src/api/conditional-get.ts";

/** A server whose ETag is its body, and the statuses that it has sent. */
function connect() {
  const server = { body: "1", status: 200, statuses: [] as number[] };
  const send = withConditionalGet(async (request) => {
    const etag = `W/"${server.body}"`;
    const isUnchanged = server.status === 200 && request.headers.get("If-None-Match") === etag;
    const status = isUnchanged ? 304 : server.status;
    server.statuses.push(status);
    return new Response(isUnchanged ? null : server.body, { status, headers: { ETag: etag } });
  });
  const call = async (path: string, method = "GET") => {
    const response = await send(new Request(`https://admin.example/${path}`, { method }));
    return `${response.status} ${await response.text()}`;
  };
  return { server, call };
}

test("unchanged response is sent once, and a change is still seen", async () => {
  const { server, call } = connect();
  expect([await call("chats"), await call("chats")]).toEqual(["200 1", "200 1"]);
  server.body = "2";
  expect([await call("chats"), await call("chats")]).toEqual(["200 2", "200 2"]);
  expect(server.statuses).toEqual([200, 304, 200, 304]);
});

test("errors and writes are passed on", async () => {
  const { server, call } = connect();
  await call("chats");
  await call("chats", "POST");
  server.status = 404;
  expect(await call("chats")).toBe("404 1");
  expect(server.statuses).toEqual([200, 200, 404]);
});

test("nothing is remembered after logging out", async () => {
  const { server, call } = connect();
  await call("chats");
  await call("session", "DELETE");
  await call("chats");
  expect(server.statuses).toEqual([200, 200, 200]);
});

test("only the responses that were used most recently are kept", async () => {
  const { server, call } = connect();
  for (let chat = 0; chat < 100; chat += 1) {
    await call(`chats/${chat}`);
    await call("chats");
  }
  await call("chats/0");
  expect(server.statuses.slice(-2)).toEqual([304, 200]);
});
