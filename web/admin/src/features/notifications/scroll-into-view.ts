/** Ref callback that scrolls a new row into view, clear of the bottom bars. */
export function scrollRowIntoView(row: HTMLElement | null): void {
  if (!row) {
    return;
  }
  row.style.scrollMarginBlockEnd = "10rem";
  row.scrollIntoView({ block: "nearest" });
}
