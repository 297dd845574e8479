/** Simulates screen reader announcements: text added to a live region (WAI-ARIA 1.2). */
import type { Page } from "@playwright/test";

/** Records announcements in shadow roots, starting with the next page load. The returned function drains them. */
export async function recordAnnouncements(page: Page): Promise<() => Promise<string[]>> {
  await page.addInitScript(() => {
    const announcements: string[] = [];
    const ask = () => announcements.splice(0);
    Object.assign(window, { ask });

    const textOf = (node: Node): string => {
      if (node instanceof Element && (node.ariaHidden === "true" || !node.checkVisibility())) {
        return "";
      }
      return node instanceof Text ? node.data : Array.from(node.childNodes, textOf).join(" ");
    };
    const record = (node: Node, kind: "additions" | "text") => {
      const region = node.parentElement?.closest("[aria-live], [role=log], [role=status], [role=alert]");
      if (
        !region ||
        region.ariaLive === "off" ||
        !node.parentElement?.checkVisibility() ||
        node.parentElement.closest("[aria-hidden=true]")
      ) {
        return;
      }
      const relevant = region.getAttribute("aria-relevant") ?? "additions text";
      const text = textOf(node).replace(/\s+/g, " ").trim();
      if (text && relevant.includes(kind)) {
        announcements.push(text);
      }
    };
    const observer = new MutationObserver((mutations) => {
      for (const { type, target, addedNodes } of mutations) {
        if (type === "characterData") {
          record(target, "text");
        } else {
          for (const node of addedNodes) {
            record(node, "additions");
          }
        }
      }
    });
    const attach = Element.prototype.attachShadow;
    Element.prototype.attachShadow = function (init) {
      const root = attach.call(this, init);
      observer.observe(root, { childList: true, characterData: true, subtree: true });
      return root;
    };
  });
  return () => page.evaluate(() => (window as unknown as { ask(): string[] }).ask());
}
