import { expect, test } from "vitest";
import { mergeGroups } from "../src/features/routing/merge-conflicts.ts";
import type { Group } from "../src/features/routing/types.ts";
import { findConflicts, rebaseEdit } from "../src/settings/merge.ts";

const group = (id: string, rest: Partial<Group> = {}): Group => ({ id, name: id, members: ["1"], ...rest });
const mergers = { groups: mergeGroups };
const a = group("a");
const b = group("b");

function merge(base: Group[], mine: Group[], groups: Group[]) {
  const edit = { base: { groups: base }, change: { groups: mine } };
  const theirs = { groups };
  return {
    asked: findConflicts(edit, theirs, mergers).length > 0,
    mine: rebaseEdit(edit, theirs, "mine", mergers).change.groups,
    theirs: rebaseEdit(edit, theirs, "theirs", mergers).change.groups,
  };
}

test("edits to different fields and groups merge", () => {
  const both = merge(
    [a, b],
    [group("a", { name: "A" }), group("c")],
    [group("a", { words: ["fuse"] }), b, group("d")],
  );
  expect(both.asked).toBe(false);
  expect(both.mine).toEqual([group("a", { name: "A", words: ["fuse"] }), group("d"), group("c")]);
});

test("conflict resolution affects only the field both users changed", () => {
  const mine = group("a", { name: "Mine", pages: ["/a"] });
  const theirs = group("a", { name: "Theirs", words: ["fuse"] });
  expect(merge([a], [mine], [theirs])).toEqual({
    asked: true,
    mine: [{ ...theirs, ...mine }],
    theirs: [{ ...mine, ...theirs }],
  });
});

test("removing a group that someone else edited conflicts", () => {
  const changed = group("b", { words: ["fuse"] });
  expect(merge([a, b], [a], [a, changed])).toEqual({ asked: true, mine: [a], theirs: [a, changed] });
});

test("concurrently created first groups conflict", () => {
  expect(merge([], [a], [b])).toEqual({ asked: true, mine: [a], theirs: [b] });
});
