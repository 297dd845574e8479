/** Records a voice message. An interrupted recording keeps the audio captured so far. */

import { newId } from "./prepare.js";

/** @typedef {"stopped" | "full" | "interrupted"} Ending User action, time limit, or a call or screen lock. */
/** @typedef {{ stop(): void, cancel(): void }} Recording */

export const RECORDING_MAX_MS = 120_000;
/** AAC first: old iPhones play nothing else. */
const TYPES = ["audio/mp4;codecs=mp4a.40.2", "audio/webm;codecs=opus"];

const type = () => TYPES.filter((type) => globalThis.MediaRecorder?.isTypeSupported(type))[0];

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
export async function record(tick, ended, sofar) {
  const microphone = await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1 } });
  const recorder = new MediaRecorder(microphone, { mimeType: type() ?? "", audioBitsPerSecond: 32_000 });
  const awake = navigator.wakeLock?.request().catch(() => undefined);
  const began = performance.now();
  const length = () => Math.min(Math.round(performance.now() - began), RECORDING_MAX_MS);
  /** @type {Ending | "cancelled"} */
  let why = "interrupted";
  /** @type {(reason: typeof why) => void} */
  const end = (reason) => {
    if (reason === "cancelled") why = reason;
    if (recorder.state === "inactive") return;
    why = reason;
    recorder.stop();
  };
  const leave = () => end("interrupted");
  const timer = setInterval(() => (length() < RECORDING_MAX_MS ? tick(length()) : end("full")), 250);
  /** @type {Blob[]} */
  const pieces = [];
  const id = newId();
  /** @type {() => import("./prepare.js").Draft | undefined} */
  const draft = () => {
    const [blob, duration_ms] = [new Blob(pieces, { type: recorder.mimeType || type() || "" }), length()];
    return blob.size && duration_ms >= 500 ? { id, kind: "voice", blob, duration_ms } : undefined;
  };
  recorder.ondataavailable = ({ data }) => {
    pieces.push(data);
    const part = recorder.state === "recording" && draft();
    if (part) sofar?.(part);
  };
  recorder.onstop = () => {
    clearInterval(timer);
    document.removeEventListener("visibilitychange", leave);
    for (const track of microphone.getTracks()) track.stop();
    void awake?.then((lock) => lock?.release());
    if (why !== "cancelled") ended(draft(), why);
  };
  document.addEventListener("visibilitychange", leave);
  // A phone call mutes the microphone.
  for (const track of microphone.getTracks()) track.onmute = leave;
  recorder.start(sofar && 1_000);
  return { stop: () => end("stopped"), cancel: () => end("cancelled") };
}
