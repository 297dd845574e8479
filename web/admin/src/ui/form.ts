/** Form validation that shows client and server errors under their fields. */
import { type FormEvent, useEffect, useRef, useState } from "react";
import { Problem } from "../api/problem.ts";
import { showFault } from "./faults.ts";

const PASSWORD_CHARS_MIN = 8;

export const PASSWORD_HINT = `At least ${PASSWORD_CHARS_MIN} characters. A phrase of several words works well.`;

export const needed = (text: string, words: string) => (text.trim() === "" ? words : undefined);

export const ownPassword = (text: string) => (text === "" ? "Enter your password." : undefined);

export const newPassword = (text: string) =>
  [...text].length < PASSWORD_CHARS_MIN ? `Use ${PASSWORD_CHARS_MIN} characters or more.` : undefined;

export const mailAddress = (text: string) =>
  /^\S+@\S+$/.test(text.trim()) ? undefined : "Enter a valid email address, like dana@example.com.";

/** `errors` must have a key for every field. `submit` runs only if all are valid. */
export function useForm<Name extends string>(
  faults: Readonly<Record<Name, string | undefined>>,
  error: Error | null,
  send: () => void,
) {
  const ref = useRef<HTMLFormElement>(null);
  const [pressed, setPressed] = useState(false);
  useEffect(() => {
    if (error && ref.current) showFault(ref.current);
  }, [error]);
  const onSubmit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    // React would bubble a dialog's submit event to the enclosing form.
    event.stopPropagation();
    const isWrong = Object.values(faults).some(Boolean);
    setPressed(isWrong);
    if (isWrong) showFault(event.currentTarget);
    else send();
  };
  const refused = Problem.is(error) ? error.fields : {};
  return {
    form: { ref, onSubmit, noValidate: true },
    errorOf: (name: Name) => (pressed ? faults[name] : undefined) ?? refused[name],
    forget: () => setPressed(false),
    /** An error that isn't tied to a field. */
    trouble: Object.keys(faults).some((name) => name in refused) ? undefined : error?.message,
  };
}
