/** The menu of a `MenuButton`. */
import { Menu } from "@base-ui/react/menu";
import { type RefObject, useEffect, useRef, useState } from "react";
import { Avatar } from "./avatar.tsx";
import { Icon } from "./icon.tsx";
import styles from "./menu.module.css";
import type { MenuEntry } from "./menu-button.tsx";

interface Props {
  anchor: RefObject<HTMLButtonElement | null>;
  open: boolean;
  onOpenChange: (open: boolean) => void;
  entries: readonly (readonly MenuEntry[])[];
  side: "top" | "bottom";
  align: "start" | "end";
}

export function MenuPopup({ anchor, open, onOpenChange, entries, side, align }: Props) {
  // Portal into the button's landmark. Resolved lazily, because the ref is empty on first render.
  const [container] = useState(() => ({
    get current() {
      return anchor.current?.closest<HTMLElement>("main, nav") ?? document.querySelector("main");
    },
  }));

  const selected = useRef<MenuEntry>(null);
  const finalFocus = () => document.getElementById(selected.current?.focusId ?? "") ?? anchor.current;
  useEffect(() => {
    if (open) {
      selected.current = null;
    }
  }, [open]);

  return (
    <Menu.Root
      open={open}
      onOpenChange={(next, { event }) => {
        // The button's own click handler closes the menu.
        if (!next && event.target instanceof Node && anchor.current?.contains(event.target)) {
          return;
        }
        onOpenChange(next);
      }}
    >
      <Menu.Portal container={container}>
        <Menu.Positioner
          className={styles.positioner}
          side={side}
          align={align}
          sideOffset={4}
          collisionPadding={8}
          positionMethod="fixed"
          anchor={anchor}
        >
          <Menu.Popup className={styles.popup} finalFocus={finalFocus}>
            {entries
              .filter((group) => group.length > 0)
              .flatMap<MenuEntry | null>((group, index) => (index > 0 ? [null, ...group] : group))
              .map((entry, index) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: entries have no identity but their place
                <MenuItem key={index} entry={entry} selected={selected} />
              ))}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

function MenuItem({ entry, selected }: { entry: MenuEntry | null; selected: RefObject<MenuEntry | null> }) {
  if (!entry) {
    return <Menu.Separator className={styles.line} />;
  }

  const { label, icon, avatarName, hint, checked, danger, disabled = false, run } = entry;
  return (
    <Menu.Item
      className={styles.item}
      disabled={disabled}
      data-danger={danger || undefined}
      {...(checked !== undefined && { role: "menuitemradio", "aria-checked": checked })}
      onClick={() => {
        selected.current = entry;
        run();
      }}
    >
      {icon && <Icon name={icon} />}
      {avatarName && <Avatar name={avatarName} small />}
      <bdi>{label}</bdi>
      {(hint || checked) && <small>{hint ?? <Icon name="check" size={16} />}</small>}
    </Menu.Item>
  );
}
