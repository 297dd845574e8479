/** Simulates Chrome's translator, which replaces current and future text nodes with `<font>` elements. */
import type { Page } from "@playwright/test";

/** Prefixes all text with "»". Like the real translator, runs in an isolated world that page scripts can't patch. */
export async function translate(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const { frameTree } = await session.send("Page.getFrameTree");
  const world = await session.send("Page.createIsolatedWorld", { frameId: frameTree.frame.id });
  const expression = `(${runTranslator})()`;
  await session.send("Runtime.evaluate", { contextId: world.executionContextId, expression });
}

function runTranslator(): void {
  const wrapTextNodes = () => {
    for (const element of document.body.querySelectorAll("*:not(font, textarea, option, script, noscript)")) {
      for (const text of [...element.childNodes]) {
        if (!(text instanceof Text) || !text.parentNode || !text.data.trim()) {
          continue;
        }
        const font = document.createElement("font");
        const inner = font.appendChild(document.createElement("font"));
        inner.textContent = "»";
        element.insertBefore(font, text);
        for (let next = font.nextSibling; next instanceof Text; next = font.nextSibling) {
          inner.textContent += next.data;
          next.remove();
        }
      }
    }
  };
  new MutationObserver(() => requestAnimationFrame(wrapTextNodes)).observe(document.body, {
    childList: true,
    subtree: true,
  });
  wrapTextNodes();
}
