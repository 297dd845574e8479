import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { INNER } from "../build/short-names.mjs";
import { withoutUnused } from "../build/unused.mjs";
import { words } from "../src/window/words/en.ts";

test("no name that is shortened is a word, or part of what the window agrees on with others", async () => {
  const agreed = ["../src/contract.ts", "../src/files/contract.ts", "../../api-client/dist/chat-api.ts"];
  const names = Object.keys(words);
  for (const file of agreed) {
    const text = await readFile(new URL(file, import.meta.url), "utf8");
    for (const [, name = ""] of text.matchAll(/(?:^\s*|[{;] )(\w+)\??[:(]/gm)) names.push(name);
  }
  expect(INNER.filter((name) => names.includes(name))).toEqual([]);
});

test("what Preact asks about unused things is answered", () => {
  expect(withoutUnused(`a.componentDidMount && b(); c = "math" == d || 8 != e.nodeType; f.then(g);`)).toBe(
    "undefined && b(); c = false || true; f.then(g);",
  );
});

test.each([
  `h("progress")`,
  "h(a, { dangerouslySetInnerHTML: b })",
  "class A { componentDidMount() {} }",
  "a.contextType = b",
])("%s stops the build", (code) => expect(() => withoutUnused(code)).toThrow("not for the window"));
