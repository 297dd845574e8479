import fc from "fast-check";
import { expect, test } from "vitest";
import { troubleOf } from "../src/window/view.ts";
import { World } from "./world.ts";

type Mishap = (world: World) => unknown;

const tab = fc.integer({ min: 0, max: 1 });
const soon = fc.integer({ min: 1, max: 3 });

/** A random user action or network fault. */
const mishap: fc.Arbitrary<Mishap> = fc.oneof(
  {
    weight: 6,
    arbitrary: tab.map((place) => (world: World) => world.submit(place, `text ${world.submitted.length}`)),
  },
  {
    weight: 4,
    arbitrary: fc.constant((world: World) => world.chat.agentSays(`answer ${world.chat.log.length}`)),
  },
  {
    weight: 8,
    arbitrary: fc.integer({ min: 1, max: 40_000 }).map((ms) => (world: World) => world.clock.pass(ms)),
  },
  fc.constant((world: World) => world.clock.pass(3_600_000)),
  fc.constant((world: World) => {
    world.chat.up = false;
    world.chat.closeAll(1006);
  }),
  fc.constant((world: World) => {
    world.chat.up = true;
  }),
  fc.constantFrom(1006, 1012, 4408, 4429).map((code) => (world: World) => world.chat.closeAll(code)),
  fc
    .tuple(
      fc.constantFrom("loseRequests", "loseAnswers", "loseFrames", "repeatFrames", "refuseRate" as const),
      soon,
    )
    .map(([fault, count]) => (world: World) => {
      world.chat.faults[fault] += count;
    }),
  tab.map((place) => (world: World) => world.reload(place)),
  tab.map((place) => (world: World) => world.tabs[place]?.dispatch({ type: "woke" })),
);

test("messages arrive exactly once, in server order", async () => {
  await fc.assert(
    fc.asyncProperty(
      fc.integer(),
      fc.array(mishap, { maxLength: 40, size: "max" }),
      async (seed, mishaps) => {
        const world = new World(seed);
        world.openTab();
        world.openTab();
        for (const happens of mishaps) await happens(world);
        await world.heal();

        const { log } = world.chat;
        const stored = log.filter((message) => message.author === "visitor").map((message) => message.body);
        expect([...stored].sort()).toEqual([...world.submitted].sort());
        for (const engine of world.tabs) {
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
      fc.array(mishap, { maxLength: 25, size: "max" }),
      async (seed, mishaps) => {
        const world = new World(seed);
        world.openTab();
        for (const happens of mishaps) await happens(world);
        await world.heal();

        const stored = world.chat.log
          .filter((message) => message.author === "visitor")
          .map((message) => message.body);
        expect(stored).toEqual(world.submitted);
      },
    ),
    { numRuns: 200 },
  );
}, 60_000);

test("polling delivers replies within seconds and shows no error when sockets are blocked", async () => {
  const world = new World(1);
  world.chat.takesSockets = false;
  const window = world.openTab();
  world.submit(0, "Hello");
  await world.clock.pass(60_000);
  const { connections } = world.chat;
  for (let second = 0; second < 60; second += 1) {
    await world.clock.pass(1_000);
    expect(troubleOf(window.state)).toBeUndefined();
  }
  expect(world.chat.connections - connections).toBeLessThan(30);
  world.chat.agentSays("On my way");
  await world.clock.pass(7_000);
  expect(window.state.timeline.messages.map(({ body }) => body)).toEqual(["Hello", "On my way"]);

  world.chat.up = false;
  await world.clock.pass(15_000);
  expect(troubleOf(window.state)).toBe("offline");
});
