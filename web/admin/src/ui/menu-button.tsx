/** A button with a menu, which is lazy-loaded on hover or focus. */
import { lazy, type ReactNode, useRef, useState } from "react";
import type { IconName } from "./icon.tsx";
import { Late, part } from "./part.tsx";
import { toastMissing } from "./toast.tsx";

export interface MenuEntry {
  label: ReactNode;
  icon?: IconName;
  /** Shows this name's initials instead of an icon. */
  face?: string;
  /** Secondary text at the end of the row. */
  hint?: string | undefined;
  /** Makes this a radio item. */
  checked?: boolean;
  /** The ID of an element to focus after selection, instead of the button. */
  leadsTo?: string;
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

const load = part(() => import("./menu-of-entries.tsx"));
const MenuOfEntries = lazy(() => load().then((module) => ({ default: module.MenuOfEntries })));
/** Load errors are reported when the menu opens. */
const loadSoon = () => void load().catch(() => undefined);

export function MenuButton({ label, className, entries, side = "bottom", align = "start", children }: Props) {
  const button = useRef<HTMLButtonElement>(null);
  const [open, setOpen] = useState(false);
  const [used, setUsed] = useState(false);
  const show = (next: boolean) => {
    setUsed(true);
    setOpen(next);
  };
  const missing = () => {
    setUsed(false);
    setOpen(false);
    toastMissing();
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
        onPointerEnter={loadSoon}
        onFocus={loadSoon}
        onClick={() => show(!open)}
        onKeyDown={(event) => {
          if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
          event.preventDefault();
          show(true);
        }}
      >
        {children}
      </button>
      {used && (
        <Late onMissing={missing}>
          <MenuOfEntries
            anchor={button}
            open={open}
            onOpenChange={show}
            entries={entries.map((group) => group.filter((entry) => entry !== false))}
            side={side}
            align={align}
          />
        </Late>
      )}
    </>
  );
}
