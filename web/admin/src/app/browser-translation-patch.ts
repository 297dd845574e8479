/**
 * Browser translation replaces text nodes with `<font>` elements. React still holds the detached nodes, so removals
 * throw and updates are lost. This restores the originals when React touches them, and the browser translates them
 * again.
 */

const isFont = (node: Node | null): node is Element => node?.nodeName === "FONT";

export function patchDomForTranslation(): void {
  const fonts = new WeakMap<Node, Element>();
  const texts = new WeakMap<Node, Node[]>();

  const recordMutations = (changes: MutationRecord[]) => {
    for (const { target, addedNodes, removedNodes, previousSibling, nextSibling } of changes) {
      for (const text of removedNodes) {
        if (!(text instanceof Text)) {
          continue;
        }
        // Adjacent text nodes may be merged.
        const font = [...addedNodes, previousSibling, nextSibling, ...target.childNodes].find(isFont);
        if (!font) {
          continue;
        }
        fonts.set(text, font);
        texts.set(font, [...(texts.get(font) ?? []), text]);
      }
    }
  };
  const observer = new MutationObserver(recordMutations);
  observer.observe(document.body, { childList: true, subtree: true });

  const restore = (text: Node | null) => {
    if (!(text instanceof Text) || text.parentNode) {
      return;
    }
    recordMutations(observer.takeRecords());
    const parent = fonts.get(text)?.parentNode;
    for (const font of [...(parent?.childNodes ?? [])].filter(isFont)) {
      font.replaceWith(...(texts.get(font) ?? []));
    }
  };

  const { removeChild, insertBefore } = Node.prototype;
  const nodeValue = Object.getOwnPropertyDescriptor(Node.prototype, "nodeValue");
  Node.prototype.removeChild = function <Child extends Node>(this: Node, child: Child) {
    restore(child);
    // Don't throw if the translator dropped or moved the node.
    if (child.parentNode) {
      removeChild.call(child.parentNode, child);
    }
    // This is a real removal, so don't associate the node with a neighboring `<font>`.
    recordMutations(observer.takeRecords().filter(({ removedNodes }) => removedNodes[0] !== child));
    return child;
  };
  Node.prototype.insertBefore = function <Child extends Node>(this: Node, child: Child, next: Node | null) {
    restore(next);
    insertBefore.call(this, child, next?.parentNode === this ? next : null);
    return child;
  };
  Object.defineProperty(Text.prototype, "nodeValue", {
    ...nodeValue,
    set(this: Text, value: string) {
      restore(this);
      this.data = value;
    },
  });
}
