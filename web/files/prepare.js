/**
 * Prepares a selected file for upload. Photos are re-encoded: downscaled, rotated upright, and stripped of location
 * data.
 */

/** @typedef {"photo" | "document" | "voice" | "video" | "audio"} Kind */
/** @typedef {{ id: string, kind: Kind, name?: string, duration_ms?: number }} Announced */
/** @typedef {Announced & { blob: Blob }} Draft An unsent file. A photo has a name only if it can't be previewed. */
/** @typedef {"not_a_file" | "too_large"} Refusal */

export const FILES_MAX = 10;
/** Omitting HEIC makes Safari convert those photos itself. iPhones ignore `audio/*` (WebKit bug 242110). */
export const ACCEPT =
  "image/jpeg,image/png,image/gif,image/webp,image/avif,image/tiff,video/*,audio/*," +
  ".mp3,.m4a,.aac,.wav,.ogg,.opus,.amr,application/pdf";
/** Larger files aren't copied into memory. */
export const BYTES_MAX = 25_000_000;
const MEDIA_BYTES_MAX = 100_000_000;
/** Signatures for a file's first bytes, read as Latin-1. The server checks them more strictly. */
const OTHER_IMAGE = /^(.{4}ftyp(he[iv]|avi[fs]|mif|msf)|II[*+]\0|MM\0[*+])/s;
const AUDIO = /^(.{4}ftypM4[AB]|RIFF.{4}WAVE|#!AMR|ID3|\xff[\xe2\xe3\xf0-\xf3\xf8-\xfb])/s;
const VIDEO_OR_AUDIO = /^(.{4}ftyp|\0.{3}(moov|mdat|wide|free|skip)|.E\xdf\xa3.{0,60}webm|OggS)/s;
/** nginx rejects bodies over 1 MB by default. */
export const PHOTO_BYTES_MAX = 900_000;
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
 * @type {(file: File) => Promise<Draft | Refusal>}
 */
export async function prepare(file) {
  /** @type {(kind: Kind, bytesMax?: number, more?: { name?: string }) => Promise<Draft | Refusal>} */
  const useOriginal = async (kind, bytesMax = BYTES_MAX, more = { name: file.name }) => {
    if (file.size > bytesMax) {
      return "too_large";
    }
    // Copy the bytes, since the file could be moved or edited before the upload.
    const blob = file.size > BYTES_MAX ? file : new Blob([await file.arrayBuffer()]);
    return { id: newId(), kind, blob, ...more };
  };
  // Reading fails if the user dropped a folder.
  const bytes = await file
    .slice(0, 1024)
    .arrayBuffer()
    .catch(() => []);
  const head = String.fromCharCode(...new Uint8Array(bytes));
  const isOtherImage = OTHER_IMAGE.test(head);
  if (AUDIO.test(head)) {
    return useOriginal("audio", MEDIA_BYTES_MAX);
  }
  if (VIDEO_OR_AUDIO.test(head) && !isOtherImage) {
    const isAudio = head.startsWith("OggS") ? !head.includes("theora") : file.type.startsWith("audio");
    return useOriginal(isAudio ? "audio" : "video", MEDIA_BYTES_MAX);
  }
  const bitmap = await createImageBitmap(file).catch(() => undefined);
  if (bitmap) {
    const blob = await shrink(bitmap).finally(() => bitmap.close());
    return blob ? { id: newId(), kind: "photo", blob } : useOriginal("photo", BYTES_MAX, {});
  }
  if (isOtherImage) {
    return useOriginal("photo");
  }
  return head.includes("%PDF-") ? useOriginal("document") : "not_a_file";
}

/**
 * Returns undefined if the browser blocks canvas reads.
 * @type {(bitmap: ImageBitmap) => Promise<Blob | undefined>}
 */
async function shrink(bitmap) {
  const canvas = document.createElement("canvas");
  const context = canvas.getContext("2d");
  if (!context) {
    return;
  }
  for (const [side, quality] of RESIZE_STEPS) {
    const scale = Math.min(1, side / Math.max(bitmap.width, bitmap.height));
    canvas.width = Math.ceil(bitmap.width * scale);
    canvas.height = Math.ceil(bitmap.height * scale);
    context.fillStyle = "#fff";
    context.fillRect(0, 0, canvas.width, canvas.height);
    // Some browsers return a striped pattern instead of the real pixels to prevent fingerprinting.
    if (context.getImageData(0, 0, 1, 1).data.some((value) => value < 250)) {
      return;
    }
    context.imageSmoothingQuality = "high";
    context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
    /** @type {Blob | null} */
    const blob = await new Promise((resolve) => canvas.toBlob(resolve, "image/jpeg", quality));
    if (blob && blob.size <= PHOTO_BYTES_MAX) {
      return blob;
    }
  }
}
