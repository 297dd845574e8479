/** Form validation that shows client and server errors under their fields. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { type ChangeEvent, type FormEvent, useEffect, useRef, useState } from "react";
import { focusFirstInvalid } from "./focus-invalid.ts";

const PASSWORD_CHARS_MIN = 8;

export const PASSWORD_HINT = `At least ${PASSWORD_CHARS_MIN} characters. A phrase of several words works well.`;

export const validateRequired = (text: string, message: string) => (text.trim() === "" ? message : undefined);

export const validateCurrentPassword = (text: string) => (text === "" ? "Enter your password." : undefined);

export const validateNewPassword = (text: string) =>
  [...text].length < PASSWORD_CHARS_MIN ? `Use ${PASSWORD_CHARS_MIN} characters or more.` : undefined;

export const validateEmail = (text: string) =>
  /^\S+@\S+$/.test(text.trim()) ? undefined : "Enter a valid email address, like dana@example.com.";

/** A half-filled date reads as blank. Has the browser point to one, and returns whether there is one. */
export function reportIncompleteField(form: HTMLElement): boolean {
  const incomplete = [...form.querySelectorAll("input")].find(({ validity }) => validity.badInput);
  incomplete?.reportValidity();
  return incomplete !== undefined;
}

/** `errors` must have a key for every field. `submit` runs only if all are valid. */
export function useForm<Name extends string>(
  errors: Readonly<Record<Name, string | undefined>>,
  error: Error | null,
  submit: () => void,
) {
  const ref = useRef<HTMLFormElement>(null);
  const [showErrors, setShowErrors] = useState(false);

  useEffect(() => {
    if (error && ref.current) {
      focusFirstInvalid(ref.current);
    }
  }, [error]);

  const onSubmit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    // React would bubble a dialog's submit event to the enclosing form.
    event.stopPropagation();

    const isInvalid = Object.values(errors).some(Boolean);
    setShowErrors(isInvalid);
    if (isInvalid) {
      focusFirstInvalid(event.currentTarget);
    } else if (!reportIncompleteField(event.currentTarget)) {
      submit();
    }
  };

  const serverErrors = Problem.is(error) ? error.fields : {};
  const errorOf = (name: Name) => (showErrors ? errors[name] : undefined) ?? serverErrors[name];
  return {
    form: { ref, onSubmit, noValidate: true },
    errorOf,
    /** Props that connect a text field to its state and error. */
    field: (name: Name, value: string, setValue: (value: string) => void) => ({
      value,
      error: errorOf(name),
      onChange: (event: ChangeEvent<HTMLInputElement>) => setValue(event.target.value),
    }),
    resetForm: () => setShowErrors(false),
    /** An error that isn't tied to a field. */
    formError: Object.keys(errors).some((name) => name in serverErrors) ? undefined : error?.message,
  };
}
