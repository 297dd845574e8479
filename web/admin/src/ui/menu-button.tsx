/** A button with a menu, which is lazy-loaded on hover or focus. */
import { lazy, type ReactNode, useRef, useState } from "react";
import type { IconName } from "./icon.tsx";
import { LazyBoundary, lazyImport } from "./lazy-import.tsx";
import { toastChunkLoadError } from "./toast.tsx";

export interface MenuEntry {
  label: ReactNode;
  icon?: IconName;
  /** Shows this name's initials instead of an icon. */
  avatarName?: string;
  /** Secondary text at the end of the row. */
  hint?: string | undefined;
  /** Makes this a radio item. */
  checked?: boolean;
  /** The ID of an element to focus after selection, instead of the button. */
  focusId?: string;
  danger?: boolean;
  disabled?: boolean;
  run: () => void;
}

interface Props {
  /** The accessible name, if the content doesn't provide one. */
  label?: string;
  className?: string | undefined;
  /** Groups of entries, with separators between them. `false` is skipped. */
  entries: readonly (readonly (MenuEntry | false)[])[];
  side?: "top" | "bottom";
  align?: "start" | "end";
  children: ReactNode;
}

const load = lazyImport(() => import("./menu-popup.tsx"));
const MenuPopup = lazy(() => load().then((module) => ({ default: module.MenuPopup })));
/** Load errors are reported when the menu opens. */
const preload = () => void load().catch(() => undefined);

export function MenuButton({ label, className, entries, side = "bottom", align = "start", children }: Props) {
  const button = useRef<HTMLButtonElement>(null);
  const [open, setOpen] = useState(false);
  const [hasOpened, setHasOpened] = useState(false);

  const show = (next: boolean) => {
    setHasOpened(true);
    setOpen(next);
  };
  const onLoadError = () => {
    setHasOpened(false);
    setOpen(false);
    toastChunkLoadError();
  };

  return (
    <>
      <button
        ref={button}
        type="button"
        className={className}
        aria-label={label}
        title={label}
        aria-haspopup="menu"
        aria-expanded={open}
        onPointerEnter={preload}
        onFocus={preload}
        onClick={() => show(!open)}
        onKeyDown={(event) => {
          if (event.key !== "ArrowDown" && event.key !== "ArrowUp") {
            return;
          }
          event.preventDefault();
          show(true);
        }}
      >
        {children}
      </button>
      {hasOpened && (
        <LazyBoundary onLoadError={onLoadError}>
          <MenuPopup
            anchor={button}
            open={open}
            onOpenChange={show}
            entries={entries.map((group) => group.filter((entry) => entry !== false))}
            side={side}
            align={align}
          />
        </LazyBoundary>
      )}
    </>
  );
}
