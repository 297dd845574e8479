// The window has no class components, contexts, error boundaries, portals, suspense, raw HTML, inline styles or MathML, and
// draws into a root without comments. Where Preact asks for one of these, the build gives the answer, and the minifier
// drops the code behind it.
import { parse } from "acorn";
import { edited, nameOf, visit } from "./syntax.mjs";

const NEVER_SET = [
  "componentDidCatch",
  "componentDidMount",
  "componentDidUpdate",
  "componentWillMount",
  "componentWillReceiveProps",
  "componentWillUnmount",
  "contextType",
  "debounceRendering",
  "getChildContext",
  "getDerivedStateFromError",
  "getDerivedStateFromProps",
  "getSnapshotBeforeUpdate",
];
/** Elements, attributes and namespaces. */
const NEVER_DRAWN = [
  "dangerouslySetInnerHTML",
  "foreignObject",
  "http://www.w3.org/1998/Math/MathML",
  "math",
  "popover",
  "progress",
  "style",
  "template",
];
const COMMENT_NODE = 8;

/** The same code with the answers in place. Code that does use one of these things stops the build. */
export function withoutUnused(code) {
  const edits = [];
  visit(parse(code, { ecmaVersion: "latest", sourceType: "module" }), (node, parent) => {
    const used = unwantedIn(node);
    if (used) throw new Error(`not for the window: ${used}`);
    const text = answerTo(node, parent);
    if (text) edits.push({ from: node.start, to: node.end, text });
  });
  return edited(code, edits);
}

function unwantedIn(node) {
  if (node.type === "CallExpression" && node.callee.type === "Identifier") {
    const [tag, props] = node.arguments;
    const drawn = [tag?.value, ...(props?.properties ?? []).map(({ key }) => key?.name)];
    return drawn.find((name) => NEVER_DRAWN.includes(name));
  }
  const set = node.type === "AssignmentExpression" ? nameOf(node.left) : node.key?.name;
  return NEVER_SET.includes(set) && set;
}

function answerTo(node, parent) {
  const name = nameOf(node);
  const isPortal = name === "__P" && nameOf(node.object) === "props";
  const isSuspenseOrClass = (name === "then" || name === "render") && parent.type === "LogicalExpression";
  if (NEVER_SET.includes(name) || isPortal || isSuspenseOrClass) return "undefined";
  if (node.operator !== "==" && node.operator !== "!=") return;
  const sides = [node.left, node.right];
  const isComment =
    sides.some((side) => nameOf(side) === "nodeType") && sides.some(({ value }) => value === COMMENT_NODE);
  if (isComment || sides.some(({ value }) => NEVER_DRAWN.includes(value))) return `${node.operator === "!="}`;
}
