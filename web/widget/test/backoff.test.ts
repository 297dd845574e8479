import * as fc from "fast-check";
import { expect, test } from "vitest";
import { backoffMs, CLOSE, reconnectDelayMs } from "../src/chat/backoff.ts";

const randomValue = fc.double({ min: 0, max: 1, noNaN: true, maxExcluded: true });

test("backoff grows from 500 ms to 30 s", () => {
  fc.assert(
    fc.property(fc.nat(1_000), randomValue, (failures, random) => {
      const delay = backoffMs(failures, () => random);
      expect(delay).toBeGreaterThanOrEqual(500);
      expect(delay).toBeLessThanOrEqual(30_000);
      expect(backoffMs(failures + 1, () => random)).toBeGreaterThanOrEqual(delay);
    }),
  );
});

test("close code determines the reconnect delay", () => {
  fc.assert(
    fc.property(randomValue, (random) => {
      const firstDelay = (code: number) => reconnectDelayMs(code, 1, () => random);
      expect(firstDelay(CLOSE.restart)).toBeLessThanOrEqual(5_000);
      expect(firstDelay(CLOSE.tooSlow)).toBe(0);
      expect(firstDelay(CLOSE.tooMany)).toBeGreaterThanOrEqual(30_000);
      expect(firstDelay(1006)).toBe(500);
    }),
  );
});

test("repeated restart or too-slow closes back off", () => {
  for (const code of [CLOSE.restart, CLOSE.tooSlow]) {
    expect(reconnectDelayMs(code, 8, () => 0)).toBe(15_000);
  }
});
