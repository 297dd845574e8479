/** Renders a QR code as a single SVG path, without injecting markup. */
import { encode } from "uqr";
import { toSvgPath } from "./qr-path.ts";

interface Props {
  text: string;
  label: string;
  className?: string | undefined;
}

/** Border width in modules, per ISO/IEC 18004. */
const QUIET_ZONE = 4;
/** Large enough for print. */
const SAVED_MODULE_PX = 48;

export function QrCode({ text, label, className }: Props) {
  const { size, data } = encode(text, { ecc: "M", border: QUIET_ZONE });
  return (
    <svg
      viewBox={`0 0 ${size} ${size}`}
      className={className}
      role="img"
      aria-label={label}
      shapeRendering="crispEdges"
    >
      <path d={toSvgPath(data)} fill="#000" />
    </svg>
  );
}

/** Downloads the QR code as a PNG. */
export function saveQrCode(text: string, fileName: string): void {
  const { size, data } = encode(text, { ecc: "M", border: QUIET_ZONE });
  const canvas = document.createElement("canvas");
  canvas.width = canvas.height = size * SAVED_MODULE_PX;
  const context = canvas.getContext("2d");
  if (!context) {
    return;
  }
  context.scale(SAVED_MODULE_PX, SAVED_MODULE_PX);
  context.fillStyle = "#fff";
  context.fillRect(0, 0, size, size);
  context.fillStyle = "#000";
  context.fill(new Path2D(toSvgPath(data)));
  Object.assign(document.createElement("a"), { href: canvas.toDataURL(), download: fileName }).click();
}
