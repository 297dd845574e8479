/** Layout checks. Each runs inside the page, so it can't reference anything else in this module. */
import { expect, type Page } from "@playwright/test";

/** Polls briefly so that transitions can finish. */
export async function expectValidLayout(page: Page, targetPx: number, label: string): Promise<void> {
  const findProblems = async () => [
    ...(await page.evaluate(findClippedElements)),
    ...(await page.evaluate(findOverlappingText)),
    ...(await page.evaluate(findSmallTargets, targetPx)),
  ];
  await expect.poll(findProblems, { message: label, timeout: 3_000, intervals: [50, 100, 250] }).toEqual([]);
}

/** Finds content wider than its container. Only quick replies may scroll horizontally. */
function findClippedElements(): string[] {
  return [...document.querySelectorAll("html, #root *:not(input, textarea, svg, svg *)")]
    .filter((element) => {
      const { overflowX, textOverflow } = getComputedStyle(element);
      const isIntentional = textOverflow === "ellipsis" || element.matches("[aria-label='Quick replies']");
      // Screen-reader-only elements are 1 px wide.
      const isClipped = element.clientWidth > 1 && element.scrollWidth > element.clientWidth + 1;
      return isClipped && !isIntentional && (overflowX !== "visible" || element.localName === "html");
    })
    .map(
      (element) =>
        `lacks ${element.scrollWidth - element.clientWidth} px: ${element.outerHTML.slice(0, 120)}`,
    );
}

/** Finds lines of text that overflow their box or overlap each other. */
function findOverlappingText(): string[] {
  const problems = new Set<string>();
  const lines: { text: Element; left: number; top: number; right: number; bottom: number }[] = [];
  // A chat's Latest button is meant to float over its messages.
  const ignored = '.skip, option, textarea, button[class*="latest"]';
  const nodes = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (nodes.nextNode()) {
    const text = nodes.currentNode.parentElement;
    if (!text?.checkVisibility({ visibilityProperty: true }) || text.closest(ignored)) {
      continue;
    }
    const range = document.createRange();
    range.selectNodeContents(nodes.currentNode);
    let block = text;
    while (getComputedStyle(block).display === "inline" && block.parentElement) {
      block = block.parentElement;
    }
    const bounds = block.getBoundingClientRect();
    for (let { left, top, right, bottom } of range.getClientRects()) {
      if (
        getComputedStyle(block).overflowX === "visible" &&
        (right > bounds.right + 1 || left < bounds.left - 1)
      ) {
        problems.add(`outside of its box: ${text.outerHTML}`);
      }
      for (let pane: Element | null = block; pane; pane = pane.parentElement) {
        if (getComputedStyle(pane).overflowX === "visible") {
          continue;
        }
        const edge = pane.getBoundingClientRect();
        [left, right] = [Math.max(left, edge.left), Math.min(right, edge.right)];
        [top, bottom] = [Math.max(top, edge.top), Math.min(bottom, edge.bottom)];
      }
      if (right - left > 2 && bottom - top > 2) {
        lines.push({ text, left, top, right, bottom });
      }
    }
  }
  lines.sort((a, b) => a.top - b.top);
  for (const [index, line] of lines.entries()) {
    for (const other of lines.slice(index + 1)) {
      if (other.top > line.bottom - 0.4 * (other.bottom - other.top)) {
        break;
      }
      if (
        other.text !== line.text &&
        Math.min(line.right, other.right) - Math.max(line.left, other.left) > 2
      ) {
        problems.add(`on each other: ${line.text.outerHTML} ${other.text.outerHTML}`);
      }
    }
  }
  return [...problems];
}

/** Finds controls that are covered, or whose tap area is less than `targetPx` tall. */
function findSmallTargets(targetPx: number): string[] {
  const controls = "a[href]:not(.skip), button, input:not([aria-hidden]), select, textarea, summary";
  return [...document.querySelectorAll<HTMLInputElement>(controls)]
    .filter((element) => {
      // Inline links are exempt, because they're only as tall as their text.
      if (
        !element.checkVisibility({ visibilityProperty: true }) ||
        getComputedStyle(element).display === "inline"
      ) {
        return false;
      }
      element.scrollIntoView({ block: "center", inline: "center" });
      const { x, y, width, height } = element.getBoundingClientRect();
      return [0, 1 - targetPx / 2, targetPx / 2 - 1].some((offset) => {
        const hit = document.elementFromPoint(x + width / 2, y + height / 2 + offset);
        return ![element, ...(element.labels ?? [])].some((target) => target.contains(hit));
      });
    })
    .map((element) => `hard to hit: ${element.outerHTML.slice(0, 160)}`);
}
