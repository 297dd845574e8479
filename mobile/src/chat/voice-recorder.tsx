import {
  RecordingPresets,
  requestRecordingPermissionsAsync,
  setAudioModeAsync,
  useAudioRecorder,
  useAudioRecorderState,
} from "expo-audio";
import { useKeepAwake } from "expo-keep-awake";
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { PermissionDenied } from "../device/errors.ts";
import { useAppState, useSession } from "../session/provider.tsx";
import { Button, ButtonRow } from "../ui/button.tsx";
import { formatDuration, resetAudioMode } from "./voice-player.tsx";

/** Just under the server's two minutes. */
const DURATION_MAX_MS = 119_000;
/** AAC in MP4, which every browser plays. */
const OPTIONS = { ...RecordingPresets.HIGH_QUALITY, numberOfChannels: 1, bitRate: 48_000 };

/** Records while mounted. Unless it's canceled, the recording is added to the chat's draft. */
export function VoiceRecorder({ chat, onEnd }: { chat: string; onEnd: (error?: unknown) => void }) {
  const { attachments } = useSession();
  const recorder = useAudioRecorder(OPTIONS);
  const isRecording = useRef(false);
  // The recorder's own duration resets when the system interrupts it.
  const { durationMillis } = useAudioRecorderState(recorder, 250);
  const [durationMs, setDurationMs] = useState(0);
  if (durationMillis > durationMs) {
    setDurationMs(durationMillis);
  }
  useKeepAwake(undefined, { suppressDeactivateWarnings: true });

  const stop = async (isKept: boolean) => {
    if (!isRecording.current) {
      return onEnd();
    }
    isRecording.current = false;
    try {
      // After unmounting, the recorder is released as soon as this function waits.
      const earlyUri = recorder.uri;
      await recorder.stop();
      const uri = earlyUri ?? recorder.uri;
      const duration_ms = Math.round(Math.min(durationMs, DURATION_MAX_MS));
      if (isKept && uri && duration_ms > 0) {
        await attachments.add(chat, uri, { kind: "voice", duration_ms });
      }
      onEnd();
    } catch (error) {
      onEnd(error);
    }
  };
  const save = useEffectEvent(() => isRecording.current && void stop(true));
  const fail = useEffectEvent(onEnd);
  useEffect(() => {
    let isMounted = true;
    const start = async () => {
      if (!(await requestRecordingPermissionsAsync()).granted) {
        throw new PermissionDenied("microphone");
      }
      if (!isMounted) {
        return;
      }
      await setAudioModeAsync({ allowsRecording: true, playsInSilentMode: true });
      await recorder.prepareToRecordAsync();
      recorder.record();
      isRecording.current = true;
    };
    start().catch((error) => isMounted && fail(error));
    return () => {
      isMounted = false;
      save();
      resetAudioMode();
    };
  }, [recorder]);

  const mustStop = useAppState() === "background" || durationMs >= DURATION_MAX_MS;
  useEffect(() => {
    if (mustStop) {
      save();
    }
  }, [mustStop]);

  return (
    <ButtonRow>
      <Button
        variant="primary"
        icon="check"
        label={`Stop recording, ${formatDuration(durationMs)}`}
        onPress={() => stop(true)}
      />
      <Button variant="quiet" label="Cancel" onPress={() => stop(false)} />
    </ButtonRow>
  );
}
