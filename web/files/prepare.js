/**
 * Prepares a selected file for upload. Photos are re-encoded: downscaled, rotated upright, and stripped of location
 * data.
 */

/** @typedef {{ id: string, kind: "photo" | "document" | "voice", name?: string, duration_ms?: number }} Announced */
/** @typedef {Announced & { blob: Blob }} Draft An unsent file. */
/** @typedef {"not_a_file" | "too_large" | "heic"} Refusal */

export const FILES_MAX = 10;
/** Omitting HEIC makes Safari convert those photos itself. */
export const ACCEPT = "image/jpeg,image/png,application/pdf";
const BYTES_MAX = 25_000_000;
/** nginx rejects bodies over 1 MB by default. */
const PHOTO_BYTES_MAX = 900_000;
/** Longest side and JPEG quality, tried in turn until the photo is small enough. */
const RESIZE_STEPS = /** @type {const} */ ([
  [2048, 0.85],
  [2048, 0.7],
  [1600, 0.6],
  [1024, 0.6],
]);

/** `crypto.randomUUID` is only available over HTTPS. */
export function newId() {
  const digit = () => ((crypto.getRandomValues(new Uint8Array(1))[0] ?? 0) & 15).toString(16);
  return "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, digit);
}

/** Returns the file metadata sent with a message. @type {(draft: Draft) => Announced} */
export const announce = ({ blob: _, ...announced }) => announced;

/**
 * Detects the type from the content, since names and MIME types are often wrong. Prepare one file at a time: each can
 * use 200 MB of memory.
 * @type {(file: File, serverReadsHeic?: boolean) => Promise<Draft | Refusal>}
 */
export async function prepare(file, serverReadsHeic = false) {
  /** @type {(kind: Draft["kind"], more?: { name: string }) => Promise<Draft | Refusal>} */
  const useOriginal = async (kind, more) =>
    // Copy the bytes, since the file could be moved or edited before the upload.
    file.size > BYTES_MAX
      ? "too_large"
      : { id: newId(), kind, blob: new Blob([await file.arrayBuffer()]), ...more };
  // Reading fails if the user dropped a folder.
  const head = await file.slice(0, 1024).text().catch(String);
  const bitmap = await createImageBitmap(file).catch(() => undefined);
  if (bitmap) {
    const blob = await shrink(bitmap).finally(() => bitmap.close());
    return blob ? { id: newId(), kind: "photo", blob } : useOriginal("photo");
  }
  if (head.includes("%PDF-")) return useOriginal("document", { name: file.name });
  if (/^.{0,8}ftyp(hei|mif1)/s.test(head)) return serverReadsHeic ? useOriginal("photo") : "heic";
  return "not_a_file";
}

/**
 * Returns undefined if the browser blocks canvas reads.
 * @type {(bitmap: ImageBitmap) => Promise<Blob | undefined>}
 */
async function shrink(bitmap) {
  const canvas = document.createElement("canvas");
  const context = canvas.getContext("2d");
  if (!context) return;
  for (const [side, quality] of RESIZE_STEPS) {
    const scale = Math.min(1, side / Math.max(bitmap.width, bitmap.height));
    canvas.width = Math.ceil(bitmap.width * scale);
    canvas.height = Math.ceil(bitmap.height * scale);
    context.fillStyle = "#fff";
    context.fillRect(0, 0, canvas.width, canvas.height);
    // Some browsers return a striped pattern instead of the real pixels to prevent fingerprinting.
    if (context.getImageData(0, 0, 1, 1).data.some((value) => value < 250)) return;
    context.imageSmoothingQuality = "high";
    context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
    /** @type {Blob | null} */
    const blob = await new Promise((resolve) => canvas.toBlob(resolve, "image/jpeg", quality));
    if (blob && blob.size <= PHOTO_BYTES_MAX) return blob;
  }
}
