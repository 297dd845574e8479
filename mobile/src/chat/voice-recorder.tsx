import {
  RecordingPresets,
  requestRecordingPermissionsAsync,
  setAudioModeAsync,
  useAudioRecorder,
  useAudioRecorderState,
} from "expo-audio";
import { useEffect, useEffectEvent, useRef } from "react";
import { PermissionDenied } from "../device/errors.ts";
import { useAppState, useSession } from "../session/provider.tsx";
import { Button, ButtonRow } from "../ui/button.tsx";
import { formatDuration } from "./voice-player.tsx";

/** Just under the server's two minutes. */
const DURATION_MAX_MS = 119_000;
/** AAC in MP4, which every browser plays. */
const OPTIONS = { ...RecordingPresets.HIGH_QUALITY, numberOfChannels: 1, bitRate: 48_000 };

/** Records while mounted, and attaches the recording to the chat's draft. */
export function VoiceRecorder({ chat, onEnd }: { chat: string; onEnd: (error?: unknown) => void }) {
  const { attachments } = useSession();
  const recorder = useAudioRecorder(OPTIONS);
  const { durationMillis } = useAudioRecorderState(recorder, 250);
  const hasFinished = useRef(false);

  const finish = async () => {
    if (hasFinished.current) return;
    hasFinished.current = true;
    try {
      await recorder.stop();
      if (!recorder.uri) throw new Error("the recorder saved no file");
      await attachments.add(chat, recorder.uri, {
        kind: "voice",
        duration_ms: Math.round(Math.min(durationMillis, DURATION_MAX_MS)),
      });
      onEnd();
    } catch (error) {
      onEnd(error);
    }
  };
  const onFailure = useEffectEvent(onEnd);
  useEffect(() => {
    const start = async () => {
      if (!(await requestRecordingPermissionsAsync()).granted) throw new PermissionDenied("microphone");
      await setAudioModeAsync({ allowsRecording: true, playsInSilentMode: true });
      await recorder.prepareToRecordAsync();
      recorder.record();
    };
    start().catch((error) => onFailure(error));
    // Otherwise, an iPhone plays audio through the earpiece.
    return () => void setAudioModeAsync({ allowsRecording: false, playsInSilentMode: true });
  }, [recorder]);

  // Android's permission prompt also puts the app in the background.
  const isInterrupted = useAppState() === "background" && durationMillis > 0;
  const onLimit = useEffectEvent(finish);
  useEffect(() => {
    if (isInterrupted || durationMillis >= DURATION_MAX_MS) void onLimit();
  }, [isInterrupted, durationMillis]);

  return (
    <ButtonRow>
      <Button
        variant="primary"
        icon="check"
        label={`Stop recording, ${formatDuration(durationMillis)}`}
        disabled={durationMillis === 0}
        onPress={finish}
      />
      <Button
        variant="quiet"
        label="Cancel"
        onPress={() =>
          recorder
            .stop()
            .catch(() => undefined)
            .then(() => onEnd())
        }
      />
    </ButtonRow>
  );
}
