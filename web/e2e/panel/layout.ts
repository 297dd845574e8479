/** Layout checks. Each runs inside the page, so it can't reference anything else in this module. */
import { expect, type Page } from "@playwright/test";

/** Polls briefly so that transitions can finish. */
export async function expectLaidOut(page: Page, targetPx: number, where: string): Promise<void> {
  const flaws = async () => [
    ...(await page.evaluate(cutOff)),
    ...(await page.evaluate(overlapping)),
    ...(await page.evaluate(hardToHit, targetPx)),
  ];
  await expect.poll(flaws, { message: where, timeout: 3_000, intervals: [50, 100, 250] }).toEqual([]);
}

/** Finds content wider than its container. Only quick replies may scroll horizontally. */
function cutOff(): string[] {
  return [...document.querySelectorAll("html, #root *:not(input, textarea, svg, svg *)")]
    .filter((one) => {
      const { overflowX, textOverflow } = getComputedStyle(one);
      const isMeant = textOverflow === "ellipsis" || one.matches("[aria-label='Quick replies']");
      // Screen-reader-only elements are 1 px wide.
      const isCut = one.clientWidth > 1 && one.scrollWidth > one.clientWidth + 1;
      return isCut && !isMeant && (overflowX !== "visible" || one.localName === "html");
    })
    .map((one) => `lacks ${one.scrollWidth - one.clientWidth} px: ${one.outerHTML.slice(0, 120)}`);
}

/** Finds lines of text that overflow their box or overlap each other. */
function overlapping(): string[] {
  const found = new Set<string>();
  const lines: { text: Element; left: number; top: number; right: number; bottom: number }[] = [];
  const nodes = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (nodes.nextNode()) {
    const text = nodes.currentNode.parentElement;
    if (!text?.checkVisibility({ visibilityProperty: true }) || text.closest(".skip, option, textarea"))
      continue;
    const range = document.createRange();
    range.selectNodeContents(nodes.currentNode);
    let block = text;
    while (getComputedStyle(block).display === "inline" && block.parentElement) block = block.parentElement;
    const around = block.getBoundingClientRect();
    for (let { left, top, right, bottom } of range.getClientRects()) {
      if (
        getComputedStyle(block).overflowX === "visible" &&
        (right > around.right + 1 || left < around.left - 1)
      )
        found.add(`outside of its box: ${text.outerHTML}`);
      for (let pane: Element | null = block; pane; pane = pane.parentElement) {
        if (getComputedStyle(pane).overflowX === "visible") continue;
        const edge = pane.getBoundingClientRect();
        [left, right] = [Math.max(left, edge.left), Math.min(right, edge.right)];
        [top, bottom] = [Math.max(top, edge.top), Math.min(bottom, edge.bottom)];
      }
      if (right - left > 2 && bottom - top > 2) lines.push({ text, left, top, right, bottom });
    }
  }
  lines.sort((a, b) => a.top - b.top);
  for (const [index, one] of lines.entries())
    for (const other of lines.slice(index + 1)) {
      if (other.top > one.bottom - 0.4 * (other.bottom - other.top)) break;
      if (other.text !== one.text && Math.min(one.right, other.right) - Math.max(one.left, other.left) > 2)
        found.add(`on each other: ${one.text.outerHTML} ${other.text.outerHTML}`);
    }
  return [...found];
}

/** Finds controls that are covered, or whose tap area is less than `targetPx` tall. */
function hardToHit(targetPx: number): string[] {
  const controls = "a[href]:not(.skip), button, input:not([aria-hidden]), select, textarea, summary";
  return [...document.querySelectorAll<HTMLInputElement>(controls)]
    .filter((one) => {
      // Inline links are exempt, because they're only as tall as their text.
      if (!one.checkVisibility({ visibilityProperty: true }) || getComputedStyle(one).display === "inline")
        return false;
      one.scrollIntoView({ block: "center", inline: "center" });
      const { x, y, width, height } = one.getBoundingClientRect();
      return [0, 1 - targetPx / 2, targetPx / 2 - 1].some((away) => {
        const hit = document.elementFromPoint(x + width / 2, y + height / 2 + away);
        return ![one, ...(one.labels ?? [])].some((own) => own.contains(hit));
      });
    })
    .map((one) => `hard to hit: ${one.outerHTML.slice(0, 160)}`);
}
