/** Hides key events from the page during IME composition, where Enter accepts a word and Escape discards it. */
export function ignoreKeysDuringComposition(): void {
  addEventListener(
    "keydown",
    (event) => {
      // Safari ends composition before the final Enter, but reports keyCode 229.
      if (event.isComposing || event.keyCode === 229) {
        event.stopPropagation();
      }
    },
    true,
  );
}
