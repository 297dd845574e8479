// Pages replace methods of `Array.prototype`, some by ones that do something else. The window calls none of them: the
// calls in its code, and in the libraries within, become calls of the functions in lists.mjs.
import { fileURLToPath } from "node:url";
import { parse } from "acorn";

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
    if (REFUSED.includes(method)) throw new Error(`unsupported array method in the widget: ${textOf(node)}`);
    const list = callee.object;
    const first = given[0];
    if (method === "apply" && nameOf(list) === "push") {
      edits.push({ from: node.start, to: first.start, text: "lists.pushAll(" });
    } else if (REPLACED.includes(method)) {
      if (mayBeSkipped(node)) throw new Error(`cannot be rewritten: ${textOf(node)}`);
      edits.push({ from: node.start, to: node.start, text: `lists.${method}(` });
      edits.push({ from: list.end, to: first?.start ?? node.end, text: first ? ", " : ")" });
    }
  });
  return `import * as lists from ${JSON.stringify(LISTS)};\n${edited(code, edits)}`;
}

function nameOf(node) {
  return node.type === "MemberExpression" && !node.computed ? node.property.name : undefined;
}

/** Whether a `?.` stands anywhere before the call, which a function's argument would lose. */
function mayBeSkipped(node) {
  const before = node.callee ?? node.object;
  return !!node.optional || (!!before && mayBeSkipped(before));
}

function visit(node, look) {
  look(node);
  for (const part of Object.values(node)) {
    for (const child of Array.isArray(part) ? part : [part]) {
      if (typeof child?.type === "string") visit(child, look);
    }
  }
}

/** The outer of two edits at one place was found first and stands first. */
function edited(code, edits) {
  let text = "";
  let done = 0;
  for (const edit of edits.sort((a, b) => a.from - b.from)) {
    text += code.slice(done, edit.from) + edit.text;
    done = edit.to;
  }
  return text + code.slice(done);
}
