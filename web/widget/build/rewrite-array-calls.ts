// Some host pages patch `Array.prototype` in incompatible ways. This rewrites array method calls in the widget and its
// dependencies to use the helpers in safe-array-methods.ts.
import { join } from "node:path";
import { type AnyNode, parse } from "acorn";

const HELPERS_PATH = join(import.meta.dirname, "safe-array-methods.ts");

/** Methods that safe-array-methods.ts replaces. No other type in the widget may have a method with these names. */
const REPLACED = ["filter", "forEach", "map", "push", "some", "shift", "sort"];
/** Using these fails the build. Omits methods that strings also have, such as `slice` and `includes`. */
const FORBIDDEN = [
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

interface Edit {
  from: number;
  to: number;
  text: string;
}

/** Rewrites array method calls as helper function calls. */
export function rewriteArrayCalls(code: string): string {
  const edits: Edit[] = [];
  const textOf = ({ start, end }: AnyNode) => code.slice(start, end);
  visit(parse(code, { ecmaVersion: "latest", sourceType: "module" }), (node) => {
    if (node.type !== "CallExpression" || node.callee.type !== "MemberExpression") {
      return;
    }
    const { callee, arguments: args } = node;
    const method = propertyName(callee);
    if (FORBIDDEN.includes(method)) {
      throw new Error(`unsupported array method in the widget: ${textOf(node)}`);
    }
    const list = callee.object;
    const first = args[0];
    if (method === "apply" && propertyName(list) === "push" && first) {
      edits.push({ from: node.start, to: first.start, text: "arrays.pushAll(" });
    } else if (REPLACED.includes(method)) {
      if (hasOptionalChain(node)) {
        throw new Error(`cannot be rewritten: ${textOf(node)}`);
      }
      edits.push({ from: node.start, to: node.start, text: `arrays.${method}(` });
      edits.push({ from: list.end, to: first?.start ?? node.end, text: first ? ", " : ")" });
    }
  });
  return `import * as arrays from ${JSON.stringify(HELPERS_PATH)};\n${applyEdits(code, edits)}`;
}

function propertyName(node: AnyNode): string {
  const usesDot = node.type === "MemberExpression" && !node.computed;
  return usesDot && node.property.type === "Identifier" ? node.property.name : "";
}

/** Whether the call chain contains `?.`, whose short-circuiting a rewrite would lose. */
function hasOptionalChain(node: AnyNode): boolean {
  switch (node.type) {
    case "CallExpression":
      return node.optional || hasOptionalChain(node.callee);
    case "MemberExpression":
      return node.optional || hasOptionalChain(node.object);
    default:
      return false;
  }
}

function visit(node: AnyNode, callback: (node: AnyNode) => void) {
  callback(node);
  for (const part of Object.values(node)) {
    for (const child of Array.isArray(part) ? part : [part]) {
      if (typeof child?.type === "string") {
        visit(child, callback);
      }
    }
  }
}

/** For edits at the same offset, the outer call was found first and stays first. */
function applyEdits(code: string, edits: Edit[]): string {
  let text = "";
  let offset = 0;
  for (const edit of edits.sort((a, b) => a.from - b.from)) {
    text += code.slice(offset, edit.from) + edit.text;
    offset = edit.to;
  }
  return text + code.slice(offset);
}
