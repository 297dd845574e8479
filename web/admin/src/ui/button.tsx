/** Buttons. Icon-only buttons require a `label`. */
import type { ButtonHTMLAttributes, MouseEvent, Ref } from "react";
import styles from "./button.module.css";
import { Icon, type IconName } from "./icon.tsx";

type Variant = "primary" | "plain" | "quiet" | "gray" | "danger";

/** For links and menus that look like a button. */
export const buttonClass = (variant: Variant | "icon") =>
  variant === "icon" ? `${styles.icon}` : `${styles.button} ${styles[variant]}`;

interface Props extends ButtonHTMLAttributes<HTMLButtonElement> {
  variant?: Variant;
  icon?: IconName;
  /** An action is in progress. The button stays focusable but ignores clicks. */
  busy?: boolean;
  small?: boolean;
  ref?: Ref<HTMLButtonElement>;
}

export function Button({
  variant = "plain",
  icon,
  busy = false,
  small = false,
  type = "button",
  className = "",
  onClick,
  children,
  ...rest
}: Props) {
  // Enter in a field clicks the submit button, so canceling the click also prevents a second submit.
  const ignore = (event: MouseEvent) => event.preventDefault();

  return (
    <button
      {...rest}
      type={type}
      className={`${buttonClass(variant)} ${small ? styles.small : ""} ${className}`}
      aria-disabled={busy || undefined}
      onClick={busy ? ignore : onClick}
    >
      {icon && <Icon name={icon} />}
      {children}
    </button>
  );
}

interface IconButtonProps extends Omit<Props, "busy" | "children" | "variant" | "small"> {
  icon: IconName;
  label: string;
}

export function IconButton({ icon, label, className = "", type = "button", ...rest }: IconButtonProps) {
  return (
    <button {...rest} type={type} className={`${styles.icon} ${className}`} aria-label={label} title={label}>
      <Icon name={icon} />
    </button>
  );
}
