import { setAudioModeAsync, useAudioPlayer, useAudioPlayerStatus } from "expo-audio";
import { useEffect, useState } from "react";
import { Button } from "../ui/button.tsx";

/** Plays through the speaker, even in silent mode. On an iPhone, this stops any recording. */
export function resetAudioMode(): void {
  setAudioModeAsync({ allowsRecording: false, playsInSilentMode: true }).catch(() => undefined);
}

resetAudioMode();

/** "1:05". */
export function formatDuration(ms: number): string {
  const seconds = Math.round(ms / 1_000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

/** Downloads nothing until it's pressed. */
export function VoicePlayer({ uri, durationMs }: { uri: string; durationMs: number }) {
  /** Fixed during playback, because refetching the message renews its URL. */
  const [playing, setPlaying] = useState<string | null>(null);
  if (playing) {
    return <Playback uri={playing} onEnd={() => setPlaying(null)} />;
  }
  return (
    <Button
      icon="play"
      label={`Play voice message, ${formatDuration(durationMs)}`}
      onPress={() => setPlaying(uri)}
    />
  );
}

function Playback({ uri, onEnd }: { uri: string; onEnd: () => void }) {
  const player = useAudioPlayer(uri);
  const { currentTime, didJustFinish, error } = useAudioPlayerStatus(player);
  useEffect(() => player.play(), [player]);
  useEffect(() => {
    if (didJustFinish) {
      onEnd();
    }
  }, [didJustFinish, onEnd]);
  if (error) {
    return <Button icon="alert" label="Couldn't play it. Try again." onPress={onEnd} />;
  }
  return <Button icon="close" label={`Stop, ${formatDuration(currentTime * 1_000)}`} onPress={onEnd} />;
}
