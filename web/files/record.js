/** Records a voice message. An interrupted recording keeps the audio captured so far. */

import { newId } from "./prepare.js";

/** @typedef {"stopped" | "full" | "interrupted"} Ending User action, time limit, or a call or screen lock. */
/** @typedef {{ stop(): void, cancel(): void }} Recording */

export const RECORDING_MAX_MS = 120_000;
/** AAC first: old iPhones play nothing else. */
const MIME_TYPES = ["audio/mp4;codecs=mp4a.40.2", "audio/webm;codecs=opus"];

const type = () => MIME_TYPES.filter((type) => globalThis.MediaRecorder?.isTypeSupported(type))[0];

/** False without HTTPS, or if the site's permissions policy blocks the microphone. */
export function canRecord() {
  const { featurePolicy } = /** @type {{ featurePolicy?: { allowsFeature(name: string): boolean } }} */ (
    document
  );
  return Boolean(navigator.mediaDevices && type()) && featurePolicy?.allowsFeature("microphone") !== false;
}

/** Formats a duration like `0:07`. @type {(ms: number) => string} */
export function minutes(ms) {
  const seconds = Math.round(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

/**
 * Starts recording, or rejects without microphone access. `onEnd` isn't called after `cancel`, and gets no draft if
 * nothing was recorded. `onProgress` gets the partial draft every second under the same ID, since `onEnd` doesn't run
 * on page unload.
 * @type {(
 *   onTick: (ms: number) => void,
 *   onEnd: (draft: import("./prepare.js").Draft | undefined, reason: Ending) => void,
 *   onProgress?: (draft: import("./prepare.js").Draft) => void,
 * ) => Promise<Recording>}
 */
export async function record(onTick, onEnd, onProgress) {
  const microphone = await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1 } });
  const recorder = new MediaRecorder(microphone, { mimeType: type() ?? "", audioBitsPerSecond: 32_000 });
  const wakeLock = navigator.wakeLock?.request().catch(() => undefined);
  const startedAt = performance.now();
  const elapsedMs = () => Math.min(Math.round(performance.now() - startedAt), RECORDING_MAX_MS);
  /** @type {Ending | "cancelled"} */
  let endReason = "interrupted";
  /** @type {(reason: typeof endReason) => void} */
  const end = (reason) => {
    if (reason === "cancelled") {
      endReason = reason;
    }
    if (recorder.state === "inactive") {
      return;
    }
    endReason = reason;
    recorder.stop();
  };
  const interrupt = () => end("interrupted");
  const timer = setInterval(() => (elapsedMs() < RECORDING_MAX_MS ? onTick(elapsedMs()) : end("full")), 250);
  /** @type {Blob[]} */
  const chunks = [];
  const id = newId();
  /** @type {() => import("./prepare.js").Draft | undefined} */
  const draft = () => {
    const blob = new Blob(chunks, { type: recorder.mimeType || type() || "" });
    const duration_ms = elapsedMs();
    return blob.size && duration_ms >= 500 ? { id, kind: "voice", blob, duration_ms } : undefined;
  };
  recorder.ondataavailable = ({ data }) => {
    chunks.push(data);
    const part = recorder.state === "recording" && draft();
    if (part) {
      onProgress?.(part);
    }
  };
  recorder.onstop = () => {
    clearInterval(timer);
    document.removeEventListener("visibilitychange", interrupt);
    for (const track of microphone.getTracks()) {
      track.stop();
    }
    void wakeLock?.then((lock) => lock?.release());
    if (endReason !== "cancelled") {
      onEnd(draft(), endReason);
    }
  };
  document.addEventListener("visibilitychange", interrupt);
  // A phone call mutes the microphone.
  for (const track of microphone.getTracks()) {
    track.onmute = interrupt;
  }
  recorder.start(onProgress && 1_000);
  return { stop: () => end("stopped"), cancel: () => end("cancelled") };
}
