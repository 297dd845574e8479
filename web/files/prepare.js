/** Makes what somebody has chosen ready to be sent. A photo is drawn anew: small, upright, and without the place where it was taken. */

/** @typedef {{ id: string, kind: "photo" | "document" | "voice", name?: string, duration_ms?: number }} Announced */
/** @typedef {Announced & { blob: Blob }} Draft A file that is not sent yet. */
/** @typedef {"not_a_file" | "too_large" | "heic"} Refusal */

export const FILES_MAX = 10;
/** Without HEIC in it, Safari converts such photos itself. */
export const ACCEPT = "image/jpeg,image/png,application/pdf";
const BYTES_MAX = 25_000_000;
/** nginx refuses more than 1 MB unless it is told otherwise. */
const PHOTO_BYTES_MAX = 900_000;
/** Longest side and JPEG quality, tried in turn until the photo is small enough. */
const STEPS = /** @type {const} */ ([
  [2048, 0.85],
  [2048, 0.7],
  [1600, 0.6],
  [1024, 0.6],
]);

/** `crypto.randomUUID` is missing on websites without https. */
export function newId() {
  const digit = () => ((crypto.getRandomValues(new Uint8Array(1))[0] ?? 0) & 15).toString(16);
  return "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, digit);
}

/** What a message says of its file. @type {(draft: Draft) => Announced} */
export const announce = ({ blob: _, ...announced }) => announced;

/**
 * Goes by the content, since names and types of files are often wrong. Call it for one file at a time: each takes up to 200 MB.
 * @type {(file: File, serverReadsHeic?: boolean) => Promise<Draft | Refusal>}
 */
export async function prepare(file, serverReadsHeic = false) {
  /** @type {(kind: Draft["kind"], more?: { name: string }) => Promise<Draft | Refusal>} */
  const unchanged = async (kind, more) =>
    // A copy, because a chosen file can be moved or changed before it is sent.
    file.size > BYTES_MAX
      ? "too_large"
      : { id: newId(), kind, blob: new Blob([await file.arrayBuffer()]), ...more };
  // A folder that was dropped cannot be read.
  const head = await file.slice(0, 1024).text().catch(String);
  const picture = await createImageBitmap(file).catch(() => undefined);
  if (picture) {
    const blob = await shrink(picture).finally(() => picture.close());
    return blob ? { id: newId(), kind: "photo", blob } : unchanged("photo");
  }
  if (head.includes("%PDF-")) return unchanged("document", { name: file.name });
  if (/^.{0,8}ftyp(hei|mif1)/s.test(head)) return serverReadsHeic ? unchanged("photo") : "heic";
  return "not_a_file";
}

/** Nothing where the browser keeps canvases from being read. @type {(picture: ImageBitmap) => Promise<Blob | undefined>} */
async function shrink(picture) {
  const canvas = document.createElement("canvas");
  const context = canvas.getContext("2d");
  if (!context) return;
  for (const [side, quality] of STEPS) {
    const scale = Math.min(1, side / Math.max(picture.width, picture.height));
    canvas.width = Math.ceil(picture.width * scale);
    canvas.height = Math.ceil(picture.height * scale);
    context.fillStyle = "#fff";
    context.fillRect(0, 0, canvas.width, canvas.height);
    // Against fingerprinting, some browsers hand out stripes in place of what was drawn.
    if (context.getImageData(0, 0, 1, 1).data.some((value) => value < 250)) return;
    context.imageSmoothingQuality = "high";
    context.drawImage(picture, 0, 0, canvas.width, canvas.height);
    /** @type {Blob | null} */
    const blob = await new Promise((resolve) => canvas.toBlob(resolve, "image/jpeg", quality));
    if (blob && blob.size <= PHOTO_BYTES_MAX) return blob;
  }
}
