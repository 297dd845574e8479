/** Form controls with a label, hint, and error message. */
import { Field as Base } from "@base-ui/react/field";
import type {
  InputHTMLAttributes,
  ReactNode,
  Ref,
  SelectHTMLAttributes,
  TextareaHTMLAttributes,
} from "react";
import styles from "./field.module.css";

interface LabelProps {
  label: ReactNode;
  hint?: ReactNode;
  error?: string | undefined;
}

interface FieldProps extends LabelProps {
  children: ReactNode;
}

/** Wraps a custom control, which must render Base UI's `Field.Control`. */
export function Field({ label, hint, error, children }: FieldProps) {
  return (
    <Base.Root className={styles.field} invalid={error !== undefined}>
      <Base.Label className={styles.label}>{label}</Base.Label>
      {children}
      {hint && <Base.Description className="hint">{hint}</Base.Description>}
      <Base.Error className="field-error" match={error !== undefined}>
        {error}
      </Base.Error>
    </Base.Root>
  );
}

type InputProps = LabelProps &
  Omit<InputHTMLAttributes<HTMLInputElement>, "defaultValue"> & { ref?: Ref<HTMLInputElement> };

export function TextField({ label, hint, error, ...rest }: InputProps) {
  return (
    <Field label={label} hint={hint} error={error}>
      <Base.Control className={styles.control} {...rest} />
    </Field>
  );
}

export function TextArea({
  label,
  hint,
  error,
  ...rest
}: LabelProps & TextareaHTMLAttributes<HTMLTextAreaElement>) {
  return (
    <Field label={label} hint={hint} error={error}>
      <Base.Control render={<textarea rows={4} {...rest} className={styles.control} />} />
    </Field>
  );
}

export function SelectField({
  label,
  hint,
  error,
  ...rest
}: LabelProps & SelectHTMLAttributes<HTMLSelectElement> & { ref?: Ref<HTMLSelectElement> }) {
  return (
    <Field label={label} hint={hint} error={error}>
      <Base.Control render={<select {...rest} className={`${styles.control} ${styles.select}`} />} />
    </Field>
  );
}
