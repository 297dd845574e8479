import * as fc from "fast-check";
import { expect, test } from "vitest";
import { getConnectionError } from "../src/ui/view-props.ts";
import { Harness } from "./harness.ts";

type Action = (harness: Harness) => unknown;

const tab = fc.integer({ min: 0, max: 1 });
const faultCount = fc.integer({ min: 1, max: 3 });

/** A random user action or network fault. */
const action: fc.Arbitrary<Action> = fc.oneof(
  {
    weight: 6,
    arbitrary: tab.map(
      (index) => (harness: Harness) => harness.submit(index, `text ${harness.submitted.length}`),
    ),
  },
  {
    weight: 4,
    arbitrary: fc.constant((harness: Harness) =>
      harness.chat.sendAgentMessage(`answer ${harness.chat.log.length}`),
    ),
  },
  {
    weight: 8,
    arbitrary: fc
      .integer({ min: 1, max: 40_000 })
      .map((ms) => (harness: Harness) => harness.clock.advance(ms)),
  },
  fc.constant((harness: Harness) => harness.clock.advance(3_600_000)),
  fc.constant((harness: Harness) => {
    harness.chat.up = false;
    harness.chat.closeAll(1006);
  }),
  fc.constant((harness: Harness) => {
    harness.chat.up = true;
  }),
  fc.constantFrom(1006, 1012, 4408, 4429).map((code) => (harness: Harness) => harness.chat.closeAll(code)),
  fc
    .tuple(
      fc.constantFrom("loseRequests", "loseResponses", "loseFrames", "repeatFrames", "refuseRate" as const),
      faultCount,
    )
    .map(([fault, count]) => (harness: Harness) => {
      harness.chat.faults[fault] += count;
    }),
  tab.map((index) => (harness: Harness) => harness.reload(index)),
  tab.map((index) => (harness: Harness) => harness.tabs[index]?.dispatch({ type: "woke" })),
);

test("messages arrive exactly once, in server order", async () => {
  await fc.assert(
    fc.asyncProperty(
      fc.integer(),
      fc.array(action, { maxLength: 40, size: "max" }),
      async (seed, actions) => {
        const harness = new Harness(seed);
        harness.openTab();
        harness.openTab();
        for (const run of actions) {
          await run(harness);
        }
        await harness.heal();

        const { log } = harness.chat;
        const stored = log.filter((message) => message.author === "visitor").map((message) => message.body);
        expect([...stored].sort()).toEqual([...harness.submitted].sort());
        for (const engine of harness.tabs) {
          expect(engine.state.outbox).toEqual([]);
          expect(engine.state.timeline.messages.map((message) => message.id)).toEqual(
            log.map((message) => message.id),
          );
        }
      },
    ),
    { numRuns: 400 },
  );
}, 60_000);

test("messages from one tab keep their order", async () => {
  await fc.assert(
    fc.asyncProperty(
      fc.integer(),
      fc.array(action, { maxLength: 25, size: "max" }),
      async (seed, actions) => {
        const harness = new Harness(seed);
        harness.openTab();
        for (const run of actions) {
          await run(harness);
        }
        await harness.heal();

        const stored = harness.chat.log
          .filter((message) => message.author === "visitor")
          .map((message) => message.body);
        expect(stored).toEqual(harness.submitted);
      },
    ),
    { numRuns: 200 },
  );
}, 60_000);

test("polling delivers replies within seconds and shows no error when sockets are blocked", async () => {
  const harness = new Harness(1);
  harness.chat.acceptsSockets = false;
  const engine = harness.openTab();
  harness.submit(0, "Hello");
  await harness.clock.advance(60_000);
  const { connections } = harness.chat;
  for (let second = 0; second < 60; second += 1) {
    await harness.clock.advance(1_000);
    expect(getConnectionError(engine.state)).toBeUndefined();
  }
  expect(harness.chat.connections - connections).toBeLessThan(30);
  harness.chat.sendAgentMessage("On my way");
  await harness.clock.advance(7_000);
  expect(engine.state.timeline.messages.map(({ body }) => body)).toEqual(["Hello", "On my way"]);

  harness.chat.up = false;
  await harness.clock.advance(15_000);
  expect(getConnectionError(engine.state)).toBe("offline");
});
