import { afterEach, expect, test, vi } from "vitest";
import { LiveEngine } from "../src/live/engine.ts";

afterEach(() => vi.useRealTimers());

test("a reply that fails after the engine stops waits for the next start", async () => {
  vi.useFakeTimers();
  const sendReply = vi.fn().mockRejectedValue(new Error("offline"));
  const engine = new LiveEngine({
    openSocket: () => ({ send() {}, close() {} }),
    fetchMessages: vi.fn(),
    sendReply,
    classifyError: () => ({ kind: "passing", retryAfterMs: 0 }),
    storage: { all: () => new Map(), set() {}, remove() {} },
    random: () => 0.5,
    newId: () => "r1",
    emit() {},
  });
  engine.start();
  engine.queueReply({ conversationId: "c1", body: "Hello" });
  engine.stop();
  await vi.advanceTimersByTimeAsync(120_000);
  expect(sendReply).toHaveBeenCalledTimes(1);
  engine.start();
  expect(sendReply).toHaveBeenCalledTimes(2);
});
