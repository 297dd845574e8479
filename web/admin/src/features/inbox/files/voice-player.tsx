/** Plays a voice message. The duration is passed in because browser recordings don't include it. */
import { type CSSProperties, type KeyboardEvent, useEffect, useRef, useState } from "react";
import { minutes } from "../../../../../files/record.js";
import { Button } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { downloadFile, type RefreshFile } from "./use-refresh-file-url.ts";
import styles from "./voice-player.module.css";

interface Props {
  url: string | undefined;
  durationMs: number | undefined;
  /** Set only for uploaded files. */
  refresh?: RefreshFile | undefined;
}

const ERROR_MESSAGES = {
  format: "Your browser can't play this voice message. Ask the sender to type it, or call them.",
  network: "Couldn't load this voice message. Check your connection and try again.",
};

/** Chromium's default step is 1% of the duration. */
const SEEK_SECONDS: Partial<Record<string, number>> = {
  ArrowLeft: -2,
  ArrowDown: -2,
  ArrowRight: 2,
  ArrowUp: 2,
};

/** Only one voice message plays at a time. */
let activeAudio: HTMLAudioElement | undefined;

export function VoicePlayer({ url, durationMs = 0, refresh }: Props) {
  const { audio, isPlaying, position, error, toggle, seek } = usePlayer(url, refresh);
  const [isFast, setFast] = useState(false);
  const length = durationMs / 1000;

  const changeSpeed = () => {
    audio.defaultPlaybackRate = audio.playbackRate = isFast ? 1 : 1.5;
    setFast(!isFast);
  };

  const skip = (event: KeyboardEvent) => {
    const seconds = SEEK_SECONDS[event.key];
    if (!seconds) {
      return;
    }
    event.preventDefault();
    seek(Math.min(length, Math.max(0, position + seconds)));
  };

  return (
    <div className={styles.voice}>
      <button
        type="button"
        className={styles.play}
        aria-label={`${isPlaying ? "Pause" : "Play"} voice message, ${Math.round(length)} seconds`}
        onClick={toggle}
      >
        <Icon name={isPlaying ? "pause" : "play"} />
      </button>
      <input
        type="range"
        aria-label="Playback position"
        aria-valuetext={`${minutes(position * 1000)} of ${minutes(durationMs)}`}
        max={length}
        step="any"
        value={position}
        style={{ "--played": `${length && (position / length) * 100}%` } as CSSProperties}
        onChange={({ target }) => seek(target.valueAsNumber)}
        onKeyDown={skip}
      />
      <small>{minutes(position > 0 ? position * 1000 : durationMs)}</small>
      <button
        type="button"
        className={styles.speed}
        aria-label="1.5× speed"
        aria-pressed={isFast}
        onClick={changeSpeed}
      >
        1.5×
      </button>
      {error && (
        <p role="alert">
          {ERROR_MESSAGES[error]}
          {error === "format" && refresh && (
            <Button small variant="quiet" onClick={() => void downloadFile(refresh)}>
              Download
            </Button>
          )}
        </p>
      )}
    </div>
  );
}

/** Loads audio on first play. A URL change doesn't interrupt playback. */
function usePlayer(url: string | undefined, refresh: RefreshFile | undefined) {
  const [audio] = useState(() => new Audio());
  const [isPlaying, setPlaying] = useState(false);
  const [position, setPosition] = useState(0);
  const [error, setError] = useState<keyof typeof ERROR_MESSAGES>();
  const hasRefreshed = useRef(false);

  const play = (src: string | undefined) => {
    if (src) {
      audio.src = src;
      audio.currentTime = position;
    }

    if (activeAudio !== audio) {
      activeAudio?.pause();
    }
    activeAudio = audio;
    // The `error` event reports the cause.
    audio.play().catch(() => setPlaying(!audio.paused && !audio.error));
  };

  const handleError = async () => {
    setPlaying(false);
    if (hasRefreshed.current || !refresh) {
      return setError(audio.error?.code === MediaError.MEDIA_ERR_NETWORK ? "network" : "format");
    }

    hasRefreshed.current = true;
    const file = await refresh().catch(() => setError("network"));
    if (file?.url && activeAudio === audio) {
      play(file.url);
    }
  };

  useEffect(() => {
    audio.onplay = () => setPlaying(true);
    audio.onpause = () => setPlaying(false);
    audio.ontimeupdate = () => audio.readyState > 0 && !audio.ended && setPosition(audio.currentTime);
    audio.onended = () => setPosition(0);
    audio.onerror = handleError;
  });

  useEffect(
    () => () => {
      audio.pause();
      if (activeAudio === audio) {
        activeAudio = undefined;
      }
    },
    [audio],
  );

  const toggle = () => {
    if (isPlaying) {
      return audio.pause();
    }
    hasRefreshed.current = false;
    setError(undefined);
    const isLoaded = audio.src && !audio.error;
    play(isLoaded ? undefined : url);
  };

  const seek = (seconds: number) => {
    audio.currentTime = seconds;
    setPosition(seconds);
  };

  return { audio, isPlaying, position, error, toggle, seek };
}
