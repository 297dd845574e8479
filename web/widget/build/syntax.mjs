// Reads code as a tree, and changes it by the places of its nodes.

export function nameOf(node) {
  return node.type === "MemberExpression" && !node.computed ? node.property.name : undefined;
}

export function visit(node, look, parent) {
  look(node, parent);
  for (const part of Object.values(node)) {
    for (const child of Array.isArray(part) ? part : [part]) {
      if (typeof child?.type === "string") visit(child, look, node);
    }
  }
}

/** The outer of two edits at one place was found first and stands first. */
export function edited(code, edits) {
  let text = "";
  let done = 0;
  for (const edit of edits.sort((a, b) => a.from - b.from)) {
    text += code.slice(done, edit.from) + edit.text;
    done = edit.to;
  }
  return text + code.slice(done);
}
