import { expect, test } from "vitest";
import { World } from "./world.ts";

test("typing indicator expires after the agent stops", async () => {
  const world = new World(1);
  const tab = world.openTab();
  world.submit(0, "first");
  await world.clock.pass(1_000);
  const typed = async (ms: number) => {
    await world.clock.pass(ms);
    return tab.state.agentTypes;
  };
  world.chat.tell({ type: "typing", author: "agent" });
  expect(await typed(4_000)).toBe(true);
  world.chat.tell({ type: "typing", author: "agent" });
  expect(await typed(4_000)).toBe(true);
  expect(await typed(2_000)).toBe(false);
});
