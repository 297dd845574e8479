/**
 * A list reordered by dragging or with the arrow keys. DOM order doesn't change during a drag; `onMove` reports the
 * result.
 */
import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from "react";
import { Icon } from "./icon.tsx";
import { dropIndex, rowOffset } from "./reorder.ts";
import styles from "./sortable.module.css";

interface Props<Item> {
  label: string;
  items: readonly Item[];
  keyOf: (item: Item) => string;
  nameOf: (item: Item) => string;
  /** Omit to disable reordering. */
  onMove?: ((key: string, to: number) => void) | undefined;
  children: (item: Item, index: number) => ReactNode;
}

interface Drag {
  key: string;
  from: number;
  to: number;
  startY: number;
  offsetY: number;
  /** Row positions at the start of the drag. */
  rows: readonly { top: number; height: number }[];
}

export function Sortable<Item>({ label, items, keyOf, nameOf, onMove, children }: Props<Item>) {
  const hint = useId();
  const list = useRef<HTMLOListElement>(null);
  const [drag, setDrag] = useState<Drag | null>(null);
  const [moved, setMoved] = useState<{ key: string; announcement: string } | null>(null);
  const movable = onMove !== undefined && items.length > 1;

  // Moving a row in the DOM blurs its handle.
  useEffect(() => {
    if (!moved) {
      return;
    }
    list.current?.querySelector<HTMLElement>(`[data-handle="${CSS.escape(moved.key)}"]`)?.focus();
  }, [moved]);

  const move = (key: string, name: string, to: number) => {
    if (to < 0 || to >= items.length) {
      return;
    }
    onMove?.(key, to);
    setMoved({ key, announcement: `${name} moved to position ${to + 1} of ${items.length}` });
  };

  const startDrag = (key: string, from: number, startY: number) => {
    const rows = [...(list.current?.children ?? [])].map((row) => {
      const { top, height } = row.getBoundingClientRect();
      return { top, height };
    });
    setDrag({ key, from, to: from, startY, offsetY: 0, rows });
  };

  const onKey = (event: KeyboardEvent, key: string, name: string, index: number) => {
    if (event.key === "Escape") {
      setDrag(null);
    }

    const to = { ArrowUp: index - 1, ArrowDown: index + 1, Home: 0, End: items.length - 1 }[event.key];
    if (to === undefined) {
      return;
    }
    event.preventDefault();
    move(key, name, to);
  };

  return (
    <>
      <ol ref={list} className={`plain-list ${styles.list}`} aria-label={label}>
        {items.map((item, index) => {
          const key = keyOf(item);
          const name = nameOf(item);
          const { offsetY, className } = dragAppearance(drag, key, index);

          return (
            <li
              key={key}
              className={`${styles.row} ${className}`}
              style={offsetY === 0 ? undefined : { transform: `translateY(${offsetY}px)` }}
            >
              {movable && (
                <button
                  type="button"
                  className={styles.handle}
                  aria-label={`Move ${name}`}
                  aria-describedby={hint}
                  data-handle={key}
                  onKeyDown={(event) => onKey(event, key, name, index)}
                  onPointerDown={(event) => {
                    if (event.button !== 0) {
                      return;
                    }
                    event.currentTarget.setPointerCapture(event.pointerId);
                    startDrag(key, index, event.clientY);
                  }}
                  onPointerMove={(event) => {
                    if (!drag) {
                      return;
                    }
                    const offsetY = event.clientY - drag.startY;
                    setDrag({ ...drag, offsetY, to: dropIndex(drag.from, offsetY, drag.rows) });
                  }}
                  onPointerUp={() => {
                    if (drag && drag.to !== drag.from) {
                      move(key, name, drag.to);
                    }
                    setDrag(null);
                  }}
                  onPointerCancel={() => setDrag(null)}
                >
                  <Icon name="grip" size={18} />
                </button>
              )}
              <div className={styles.content}>{children(item, index)}</div>
            </li>
          );
        })}
      </ol>
      <p id={hint} className="unseen">
        Drag or use the arrow keys to reorder.
      </p>
      <p className="unseen" role="status">
        {moved?.announcement}
      </p>
    </>
  );
}

function dragAppearance(drag: Drag | null, key: string, index: number) {
  if (!drag) {
    return { offsetY: 0, className: "" };
  }
  if (drag.key === key) {
    return { offsetY: drag.offsetY, className: styles.dragged };
  }
  return { offsetY: rowOffset(index, drag), className: styles.aside };
}
