/** Buttons. Icon-only buttons require a `label`. */
import type { ButtonHTMLAttributes, Ref } from "react";
import styles from "./button.module.css";
import { Icon, type IconName } from "./icon.tsx";

type Look = "primary" | "plain" | "quiet" | "grey" | "danger";

/** For links and menus that look like a button. */
export const buttonClass = (look: Look | "icon") =>
  look === "icon" ? `${styles.icon}` : `${styles.button} ${styles[look]}`;

interface Props extends ButtonHTMLAttributes<HTMLButtonElement> {
  look?: Look;
  icon?: IconName;
  /** An action is in progress. The button stays focusable but ignores clicks. */
  busy?: boolean;
  small?: boolean;
  ref?: Ref<HTMLButtonElement>;
}

export function Button({
  look = "plain",
  icon,
  busy = false,
  small = false,
  type = "button",
  className = "",
  onClick,
  children,
  ...rest
}: Props) {
  return (
    <button
      {...rest}
      type={busy ? "button" : type}
      className={`${buttonClass(look)} ${small ? styles.small : ""} ${className}`}
      aria-disabled={busy || undefined}
      onClick={busy ? undefined : onClick}
    >
      {icon && <Icon name={icon} />}
      {children}
    </button>
  );
}

interface IconButtonProps extends Omit<Props, "children" | "look" | "small"> {
  icon: IconName;
  label: string;
}

export function IconButton({ icon, label, className = "", type = "button", busy, ...rest }: IconButtonProps) {
  return (
    <button
      {...rest}
      type={type}
      className={`${styles.icon} ${className}`}
      aria-label={label}
      aria-disabled={busy || undefined}
      title={label}
    >
      <Icon name={icon} />
    </button>
  );
}
