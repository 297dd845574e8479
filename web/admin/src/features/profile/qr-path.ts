/** A QR code as one SVG path. */

/** Draws one rectangle for each horizontal run of dark modules. */
export function toSvgPath(rows: readonly (readonly boolean[])[]): string {
  const runs = rows.flatMap((row, y) => {
    const parts: string[] = [];
    for (let x = 0; x < row.length; x += 1) {
      const from = x;
      while (row[x]) {
        x += 1;
      }
      if (x > from) {
        parts.push(`M${from} ${y}h${x - from}v1H${from}z`);
      }
    }
    return parts;
  });
  return runs.join("");
}
