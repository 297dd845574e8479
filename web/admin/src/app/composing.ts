/** While Japanese, Chinese or Korean is written, Enter chooses a word and Escape drops it: the page hears of neither. */
export function leaveKeysToInputMethods(): void {
  addEventListener(
    "keydown",
    (event) => {
      // Safari ends the composing before that Enter, and gives the key the code 229.
      if (event.isComposing || event.keyCode === 229) event.stopPropagation();
    },
    true,
  );
}
