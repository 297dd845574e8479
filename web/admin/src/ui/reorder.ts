/** Geometry for drag-to-reorder lists. */

interface Row {
  top: number;
  height: number;
}

/** Where the row at `from` lands after being dragged `offsetY` pixels. */
export function dropIndex(from: number, offsetY: number, rows: readonly Row[]): number {
  const row = rows[from];
  if (!row) {
    return from;
  }

  const top = row.top + offsetY;
  const bottom = top + row.height;
  let to = from;
  rows.forEach((other, index) => {
    const middle = other.top + other.height / 2;
    if (index < from && top < middle) {
      to = Math.min(to, index);
    }
    if (index > from && bottom > middle) {
      to = Math.max(to, index);
    }
  });
  return to;
}

/** How far the row at `index` moves to make room for the dragged row. */
export function rowOffset(
  index: number,
  { from, to, rows }: { from: number; to: number; rows: readonly Row[] },
): number {
  const height = rows[from]?.height ?? 0;
  if (index > from && index <= to) {
    return -height;
  }
  if (index < from && index >= to) {
    return height;
  }
  return 0;
}

export function moveItem<Item>(items: readonly Item[], from: number, to: number): Item[] {
  const [item] = items.slice(from, from + 1);
  if (item === undefined) {
    return [...items];
  }
  const rest = items.filter((_, index) => index !== from);
  return [...rest.slice(0, to), item, ...rest.slice(to)];
}
