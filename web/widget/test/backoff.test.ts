import fc from "fast-check";
import { expect, test } from "vitest";
import { backoffMs, CLOSE, waitAfter } from "../src/chat/backoff.ts";

const chance = fc.double({ min: 0, max: 1, noNaN: true, maxExcluded: true });

test("backoff grows from 500 ms to 30 s", () => {
  fc.assert(
    fc.property(fc.nat(1_000), chance, (failures, random) => {
      const wait = backoffMs(failures, () => random);
      expect(wait).toBeGreaterThanOrEqual(500);
      expect(wait).toBeLessThanOrEqual(30_000);
      expect(backoffMs(failures + 1, () => random)).toBeGreaterThanOrEqual(wait);
    }),
  );
});

test("close code determines the reconnect delay", () => {
  fc.assert(
    fc.property(chance, (random) => {
      const first = (code: number) => waitAfter(code, 1, () => random);
      expect(first(CLOSE.restart)).toBeLessThanOrEqual(5_000);
      expect(first(CLOSE.tooSlow)).toBe(0);
      expect(first(CLOSE.tooMany)).toBeGreaterThanOrEqual(30_000);
      expect(first(1006)).toBe(500);
    }),
  );
});

test("repeated restart or too-slow closes back off", () => {
  for (const code of [CLOSE.restart, CLOSE.tooSlow]) expect(waitAfter(code, 8, () => 0)).toBe(15_000);
});
