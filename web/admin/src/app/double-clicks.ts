/**
 * The first click of a double click often puts something else under the pointer: Reopen after Close, the next row's
 * Remove, or a dialog's backdrop. So the second does nothing, except on a control that's marked `data-repeats`.
 */
export function ignoreSecondClicks(): void {
  const ignore = (event: MouseEvent) => {
    const isRepeatable = event.target instanceof Element && event.target.closest("input, [data-repeats]");
    if (event.detail > 1 && !isRepeatable) {
      event.preventDefault();
      event.stopImmediatePropagation();
    }
  };
  addEventListener("click", ignore, true);
}
