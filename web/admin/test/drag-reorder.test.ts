import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { dropIndex, moveItem, rowOffset } from "../src/ui/reorder.ts";

const rows = (heights: number[]) => {
  let top = 0;
  return heights.map((height) => {
    const row = { top, height };
    top += height;
    return row;
  });
};

describe("dragged row", () => {
  it("swaps after passing its neighbor's midpoint", () => {
    const even = rows([40, 40, 40]);
    expect(dropIndex(0, 19, even)).toBe(0);
    expect(dropIndex(0, 21, even)).toBe(1);
    expect(dropIndex(0, 500, even)).toBe(2);
    expect(dropIndex(2, -21, even)).toBe(1);
    expect(dropIndex(2, -500, even)).toBe(0);
  });

  it("shifts other rows by its own height", () => {
    const drag = { from: 0, to: 2, rows: rows([40, 60, 80, 20]) };
    expect([0, 1, 2, 3].map((index) => rowOffset(index, drag))).toEqual([0, -40, -40, 0]);
    const up = { from: 3, to: 1, rows: drag.rows };
    expect([0, 1, 2, 3].map((index) => rowOffset(index, up))).toEqual([0, 20, 20, 0]);
  });

  it("stays within the list bounds", () => {
    fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 200 }), { minLength: 1, maxLength: 20 }),
        fc.nat(),
        fc.integer({ min: -5_000, max: 5_000 }),
        (heights, at, deltaY) => {
          const from = at % heights.length;
          const to = dropIndex(from, deltaY, rows(heights));
          expect(to).toBeGreaterThanOrEqual(0);
          expect(to).toBeLessThan(heights.length);
          if (deltaY >= 0) {
            expect(to).toBeGreaterThanOrEqual(from);
          }
          if (deltaY <= 0) {
            expect(to).toBeLessThanOrEqual(from);
          }
        },
      ),
    );
  });
});

it("reordering preserves all items", () => {
  fc.assert(
    fc.property(fc.uniqueArray(fc.nat(), { minLength: 1 }), fc.nat(), fc.nat(), (items, a, b) => {
      const from = a % items.length;
      const to = b % items.length;
      const moved = moveItem(items, from, to);
      expect(moved[to]).toBe(items[from]);
      expect([...moved].sort()).toEqual([...items].sort());
      expect(moveItem(moved, to, from)).toEqual(items);
    }),
  );
});
