import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";

const SCRIPT = join(import.meta.dirname, "../import/chatwoot.mjs");
const SAM = { id: 1, name: "Sam", type: "user" };
const AT = "2026-12-22T14:00:00.000Z";

const message = (id: number, message_type: number, content: string | null, overrides = {}) => ({
  id,
  message_type,
  content,
  created_at: Date.parse(AT) / 1_000,
  ...overrides,
});

const survey = { csat_survey_response: { rating: 5, feedback_message: "Quick" } };
const CONVERSATIONS = [
  {
    id: 1,
    status: "resolved",
    meta: { sender: { name: "Ada", identifier: "42" }, hmac_verified: true },
    messages: [
      message(1, 0, null, { attachments: [{ file_type: "image" }] }),
      message(2, 3, "We are away"),
      message(3, 1, "I am a bot", { sender: { id: 1, name: "Bot", type: "agent_bot" } }),
      message(4, 1, "By a rule", { sender: SAM, content_attributes: { automation_rule_id: 1 } }),
      message(5, 2, "Assigned to Sam"),
      message(6, 1, "Called her", { private: true, sender: { id: 9, name: "Kim", type: "user" } }),
      message(7, 1, "On my way", { sender: SAM }),
      message(8, 1, "Deleted", { sender: SAM, content_attributes: { deleted: true } }),
      message(9, 3, "Rate", { content_type: "input_csat", content_attributes: { submitted_values: survey } }),
    ],
  },
  { id: 2, status: "open", meta: {}, messages: [message(10, 2, "Opened")] },
  {
    id: 3,
    status: "snoozed",
    waiting_since: Date.parse(AT) / 1_000,
    meta: { sender: { name: "Ben", identifier: "42" }, hmac_verified: false },
    messages: [message(11, 0, "Hello")],
  },
];

/**
 * Runs the script against a mock Chatwoot with a page size of two. The first `times` requests for chat 3 get `status`.
 */
async function convert({ token = "right", role = "administrator", status = 200, times = 0, total = 3 }) {
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://127.0.0.1");
    const send = (body: unknown) => response.end(JSON.stringify(body));
    if (request.headers["api-access-token"] !== "right") {
      return response.writeHead(401).end();
    }
    if (pathname === "/api/v1/profile") {
      return send({ accounts: [{ id: 7, role }] });
    }
    const [, resource, id] = /^\/api\/v1\/accounts\/7\/(\w+)(?:\/(\d+)\/messages)?$/.exec(pathname) ?? [];
    if (resource === "agents") {
      return send([{ ...SAM, email: "sam@example.com", role: "administrator" }]);
    }
    if (id === "3" && times-- > 0) {
      return response.writeHead(status, { "retry-after": "0" }).end();
    }
    if (id) {
      const messages = CONVERSATIONS[Number(id) - 1]?.messages ?? [];
      const later = messages.filter((item) => item.id >= Number(searchParams.get("after")));
      return send({ payload: later.slice(0, 2) });
    }
    const wanted = searchParams.get("status") ?? "open";
    const listed = CONVERSATIONS.filter((item) => wanted === "all" || item.status === wanted);
    const end = Number(searchParams.get("page")) * 2;
    return send({ data: { meta: { all_count: total }, payload: listed.slice(end - 2, end) } });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const child = spawn(process.execPath, [SCRIPT, address, "7"], { env: { CHATWOOT_TOKEN: token } });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  server.close();
  const lines = stdout.split("\n").flatMap((line) => (line ? [JSON.parse(line)] : []));
  return { lines, said: stderr, code: child.exitCode };
}

test("converts a full account and marks bot replies as automatic", async () => {
  const { lines, said: stderr, code } = await convert({});
  const [first, sam, kim, ada, ben, last] = lines;
  expect(code).toBe(0);
  expect(first).toEqual({ type: "deskbell", format: 1 });
  expect([sam.email, sam.role]).toEqual(["sam@example.com", "admin"]);
  expect([kim.name, kim.email]).toEqual(["Kim", "user-9@chatwoot.invalid"]);
  expect([ada.status, ada.customer_id]).toEqual(["closed", "42"]);
  expect([ada.rating, ada.rating_words]).toEqual(["good", "Quick"]);
  expect(ada.messages).toEqual([
    { at: AT, author: "visitor", text: "(photo)" },
    { at: AT, author: "agent", automatic: "late", text: "We are away" },
    { at: AT, author: "agent", automatic: "late", text: "I am a bot" },
    { at: AT, author: "agent", automatic: "late", text: "By a rule" },
    { at: AT, author: "agent", user_id: sam.id, text: "On my way" },
  ]);
  expect(ada.notes).toEqual([{ at: AT, user_id: kim.id, text: "Called her" }]);
  expect([ben.status, ben.customer_name, ben.customer_id]).toEqual(["waiting", "Ben", undefined]);
  expect(last).toEqual({ type: "end", lines: lines.length });
  expect(stderr).toContain("Empty chats skipped: 1.");
});

test("keeps chat IDs stable across URLs and 429 retries", async () => {
  const runs = await Promise.all([convert({}), convert({ status: 429, times: 10 })]);
  const [firstIds, secondIds] = runs.map(({ lines }) =>
    lines.flatMap((line) => (line.messages ? [line.id] : [])),
  );
  expect(secondIds).toEqual(firstIds);
  expect(new Set(firstIds).size).toBe(2);
  expect(firstIds?.[0]).toMatch(/^[\da-f]{8}-[\da-f]{4}-5[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
});

for (const [scenario, advice] of [
  [{ token: "" }, "Usage: CHATWOOT_TOKEN="],
  [{ token: "wrong" }, "Set CHATWOOT_TOKEN"],
  [{ role: "agent" }, "can't access every inbox"],
  [{ status: 429, times: 11 }, "Try again later"],
  [{ status: 500, times: 1 }, "Check the Chatwoot logs"],
  [{ total: 4 }, "Received only 3 of 4"],
] as const) {
  test(`${JSON.stringify(scenario)} omits the end marker and suggests a fix`, async () => {
    const { lines, said: stderr, code } = await convert(scenario);
    expect(code).toBe(1);
    expect(lines.filter((line) => line.type === "end")).toEqual([]);
    expect(stderr).toContain(advice);
  });
}
