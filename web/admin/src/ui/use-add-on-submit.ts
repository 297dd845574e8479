/** For a field that adds entries to a list: saving the form adds what's still typed in it, instead of dropping it. */
import { type RefObject, useEffect, useEffectEvent } from "react";
import { flushSync } from "react-dom";

/** If `add` returns false, the form isn't submitted, and the field gets focus to show its error. */
export function useAddOnSubmit(
  field: RefObject<HTMLInputElement | HTMLSelectElement | null>,
  add: () => boolean,
): void {
  const onSubmit = useEffectEvent((event: SubmitEvent) => {
    if (!field.current?.value.trim() || flushSync(add)) {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
    field.current.focus();
  });

  // A listener on the form runs before React's `onSubmit`, which then sees the new entry.
  useEffect(() => {
    const form = field.current?.form;
    const listener = (event: SubmitEvent) => onSubmit(event);
    form?.addEventListener("submit", listener);
    return () => form?.removeEventListener("submit", listener);
  }, [field]);
}
