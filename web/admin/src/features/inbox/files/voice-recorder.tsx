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
import type { DraftAttachments } from "./use-draft-attachments.ts";
import styles from "./voice-recorder.module.css";

const WARN_FROM_MS = RECORDING_MAX_MS - 10_000;
const MIC_DENIED = "Microphone access is blocked. Allow it in your browser settings, or type your message.";
const MIC_UNAVAILABLE =
  "No microphone is available. Connect one, close other apps using it, or type your message.";

export default function VoiceRecorder({
  attachments,
  onEnd,
}: {
  attachments: DraftAttachments;
  onEnd: () => void;
}) {
  const [ms, setMs] = useState<number | null>(null);
  const recording = useRef<Recording>(null);
  const stop = useRef<HTMLButtonElement>(null);

  const begin = useEffectEvent(() => startRecording(attachments, setMs, onEnd, recording));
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
      <Button variant="quiet" onClick={cancel}>
        Cancel
      </Button>
      <Button
        ref={stop}
        id="stop-recording"
        variant="primary"
        busy={ms === null}
        onClick={() => recording.current?.stop()}
      >
        Stop
      </Button>
    </fieldset>
  );
}

/** Returns a cleanup function to call when the user leaves the chat. */
function startRecording(
  attachments: DraftAttachments,
  tick: (ms: number) => void,
  onEnd: () => void,
  recording: { current: Recording | null },
): () => void {
  let isUnmounted = false;

  const onRecorded = (draft: Draft | undefined, reason: Ending) => {
    const wasInterrupted = isUnmounted || reason !== "stopped";
    if (!draft) {
      attachments.setWarnings("Nothing was recorded. Speak first, then press Stop.");
    } else {
      attachments.addRecording(draft, wasInterrupted ? interruptionMessage(draft, reason) : undefined);
    }

    if (!isUnmounted) {
      onEnd();
    }
  };

  record(tick, onRecorded).then(
    (started) => {
      if (isUnmounted) {
        return started.cancel();
      }
      recording.current = started;
      tick(0);
    },
    (error: Error) => {
      if (isUnmounted) {
        return;
      }
      attachments.setWarnings(error.name === "NotAllowedError" ? MIC_DENIED : MIC_UNAVAILABLE);
      onEnd();
    },
  );

  return () => {
    isUnmounted = true;
    recording.current?.stop();
  };
}

function interruptionMessage({ duration_ms = 0 }: Draft, reason: Ending): string {
  return `Recording ended at ${minutes(duration_ms)}${reason === "full" ? ", the maximum length" : ""}. Send it?`;
}
