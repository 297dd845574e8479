/** Records a voice message. Even an interrupted recording is kept in its chat's attachment tray. */
import { useEffect, useEffectEvent, useRef, useState } from "react";
import type { Draft } from "../../../../../files/prepare.js";
import {
  type Ending,
  minutes,
  RECORDING_MAX_MS,
  type Recording,
  record,
} from "../../../../../files/record.js";
import { Button } from "../../../ui/button.tsx";
import styles from "./recorder.module.css";
import type { Chosen } from "./use-chosen.ts";

const WARN_FROM_MS = RECORDING_MAX_MS - 10_000;
const DENIED = "Microphone access is blocked. Allow it in your browser settings, or type your message.";
const MISSING = "No microphone is available. Connect one, close other apps using it, or type your message.";

export default function Recorder({ chosen, onEnd }: { chosen: Chosen; onEnd: () => void }) {
  const [ms, setMs] = useState<number | null>(null);
  const recording = useRef<Recording>(null);
  const stop = useRef<HTMLButtonElement>(null);
  const begin = useEffectEvent(() => start(chosen, setMs, onEnd, recording));
  useEffect(() => {
    stop.current?.focus();
    return begin();
  }, []);
  const cancel = () => {
    recording.current?.cancel();
    onEnd();
  };
  return (
    <fieldset className={styles.recorder} aria-label="Recording" data-recorder>
      {ms === null ? (
        <p role="status">Waiting for the microphone…</p>
      ) : (
        <p role="timer" data-late={ms >= WARN_FROM_MS ? "" : undefined}>
          {minutes(ms)} <span>of {minutes(RECORDING_MAX_MS)}</span>
        </p>
      )}
      <Button look="quiet" onClick={cancel}>
        Cancel
      </Button>
      <Button
        ref={stop}
        id="stop-recording"
        look="primary"
        busy={ms === null}
        onClick={() => recording.current?.stop()}
      >
        Stop
      </Button>
    </fieldset>
  );
}

/** Returns a cleanup function to call when the user leaves the chat. */
function start(
  chosen: Chosen,
  tick: (ms: number) => void,
  onEnd: () => void,
  recording: { current: Recording | null },
): () => void {
  let isLeft = false;
  const ended = (draft: Draft | undefined, why: Ending) => {
    const unasked = isLeft || why !== "stopped";
    if (!draft) chosen.say("Nothing was recorded. Speak first, then press Stop.");
    else chosen.addRecording(draft, unasked ? endedAt(draft, why) : undefined);
    if (!isLeft) onEnd();
  };
  record(tick, ended).then(
    (begun) => {
      if (isLeft) return begun.cancel();
      recording.current = begun;
      tick(0);
    },
    (error: Error) => {
      if (isLeft) return;
      chosen.say(error.name === "NotAllowedError" ? DENIED : MISSING);
      onEnd();
    },
  );
  return () => {
    isLeft = true;
    recording.current?.stop();
  };
}

function endedAt({ duration_ms = 0 }: Draft, why: Ending): string {
  return `Recording ended at ${minutes(duration_ms)}${why === "full" ? ", the maximum length" : ""}. Send it?`;
}
