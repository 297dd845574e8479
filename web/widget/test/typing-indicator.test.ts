import { expect, test } from "vitest";
import { Harness } from "./harness.ts";

test("typing indicator expires after the agent stops", async () => {
  const harness = new Harness(1);
  const tab = harness.openTab();
  harness.submit(0, "first");
  await harness.clock.advance(1_000);
  const isTypingAfter = async (ms: number) => {
    await harness.clock.advance(ms);
    return tab.state.agentTyping;
  };
  harness.chat.broadcast({ type: "typing", author: "agent" });
  expect(await isTypingAfter(4_000)).toBe(true);
  harness.chat.broadcast({ type: "typing", author: "agent" });
  expect(await isTypingAfter(4_000)).toBe(true);
  expect(await isTypingAfter(2_000)).toBe(false);
});
