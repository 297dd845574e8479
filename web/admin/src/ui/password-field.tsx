/** A password field with a show/hide toggle. */
import { Field as Base } from "@base-ui/react/field";
import { type InputHTMLAttributes, useState } from "react";
import { IconButton } from "./button.tsx";
import fieldStyles from "./field.module.css";
import { Field } from "./field.tsx";
import styles from "./password-field.module.css";

interface Props extends Omit<InputHTMLAttributes<HTMLInputElement>, "type" | "defaultValue"> {
  label: string;
  hint?: string;
  error?: string | undefined;
  autoComplete: "current-password" | "new-password";
}

export function PasswordField({ label, hint, error, ...rest }: Props) {
  const [shown, setShown] = useState(false);
  return (
    <Field label={label} hint={hint} error={error}>
      <div className={styles.frame}>
        <Base.Control className={fieldStyles.control} type={shown ? "text" : "password"} {...rest} />
        <IconButton
          icon={shown ? "eyeOff" : "eye"}
          label={shown ? `Hide ${label.toLowerCase()}` : `Show ${label.toLowerCase()}`}
          onClick={() => setShown(!shown)}
        />
      </div>
    </Field>
  );
}

/** Asks a logged-in user for their password. */
export function CurrentPasswordField(props: Partial<Props>) {
  return <PasswordField label="Your password" autoComplete="current-password" required {...props} />;
}
