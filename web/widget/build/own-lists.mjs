// Pages replace methods of `Array.prototype`, some by ones that do something else. The window calls none of them: the
// calls in its code, and in the libraries within, become calls of the functions in lists.mjs.
import { fileURLToPath } from "node:url";
import { parse } from "acorn";
import { edited, nameOf, visit } from "./syntax.mjs";

const LISTS = fileURLToPath(new URL("lists.mjs", import.meta.url));

/** The methods that lists.mjs replaces, which no other kind of object in the window has. */
const REPLACED = ["filter", "forEach", "map", "push", "some", "shift", "sort"];
/** Nothing in the window may need these. Not here: `slice`, `includes` and the like, which texts have as well. */
const REFUSED = [
  "concat",
  "every",
  "find",
  "findIndex",
  "flat",
  "flatMap",
  "join",
  "pop",
  "reduce",
  "reverse",
  "splice",
  "unshift",
];

/** The same code, with calls of functions instead of calls of methods. */
export function ownLists(code) {
  const edits = [];
  const textOf = ({ start, end }) => code.slice(start, end);
  visit(parse(code, { ecmaVersion: "latest", sourceType: "module" }), (node) => {
    if (node.type !== "CallExpression") return;
    const { callee, arguments: given } = node;
    const method = nameOf(callee);
    if (REFUSED.includes(method)) throw new Error(`not for lists of the window: ${textOf(node)}`);
    const list = callee.object;
    const first = given[0];
    if (method === "apply" && nameOf(list) === "push") {
      edits.push({ from: node.start, to: first.start, text: "lists.pushAll(" });
    } else if (REPLACED.includes(method)) {
      if (node.optional || callee.optional) throw new Error(`cannot be rewritten: ${textOf(node)}`);
      edits.push({ from: node.start, to: node.start, text: `lists.${method}(` });
      edits.push({ from: list.end, to: first?.start ?? node.end, text: first ? ", " : ")" });
    }
  });
  return `import * as lists from ${JSON.stringify(LISTS)};\n${edited(code, edits)}`;
}
