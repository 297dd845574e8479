import { encode } from "uqr";
import { expect, test } from "vitest";
import { toSvgPath } from "../src/features/profile/qr-path.ts";

/** Converts an SVG path back into a grid of QR modules. */
function rasterize(path: string, size: number): boolean[][] {
  const rows = Array.from({ length: size }, () => Array.from({ length: size }, () => false));
  for (const [, x, y, width] of path.matchAll(/M(\d+) (\d+)h(\d+)v1H\d+z/g)) {
    for (let column = Number(x); column < Number(x) + Number(width); column += 1) {
      (rows[Number(y)] as boolean[])[column] = true;
    }
  }
  return rows;
}

test("SVG path covers exactly the dark modules", () => {
  for (const text of [
    "a",
    "otpauth://totp/Deskbell:dana%40harbor.example?secret=JBSWY3DPEHPK3PXP&issuer=Deskbell",
  ]) {
    const { size, data } = encode(text, { ecc: "M", border: 4 });
    expect(rasterize(toSvgPath(data), size)).toEqual(data);
  }
});
