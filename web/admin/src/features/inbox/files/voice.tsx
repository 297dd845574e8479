/** Plays a voice message. The duration is passed in because browser recordings don't include it. */
import { type CSSProperties, type KeyboardEvent, useEffect, useRef, useState } from "react";
import { minutes } from "../../../../../files/record.js";
import { Button } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { type Renew, save } from "./use-renew.ts";
import styles from "./voice.module.css";

interface Props {
  address: string | undefined;
  durationMs: number | undefined;
  /** Set only for uploaded files. */
  renew?: Renew | undefined;
}

const TROUBLES = {
  format: "Your browser can't play this voice message. Ask the sender to type it, or call them.",
  network: "Couldn't load this voice message. Check your connection and try again.",
};

/** Chromium's default step is 1% of the duration. */
const SKIPS: Partial<Record<string, number>> = { ArrowLeft: -2, ArrowDown: -2, ArrowRight: 2, ArrowUp: 2 };

/** Only one voice message plays at a time. */
let speaking: HTMLAudioElement | undefined;

export function Voice({ address, durationMs = 0, renew }: Props) {
  const { audio, isPlaying, at, trouble, toggle, seek } = usePlayer(address, renew);
  const [isFast, setFast] = useState(false);
  const length = durationMs / 1000;
  const changeSpeed = () => {
    audio.defaultPlaybackRate = audio.playbackRate = isFast ? 1 : 1.5;
    setFast(!isFast);
  };
  const skip = (event: KeyboardEvent) => {
    const seconds = SKIPS[event.key];
    if (!seconds) return;
    event.preventDefault();
    seek(Math.min(length, Math.max(0, at + seconds)));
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
        aria-valuetext={`${minutes(at * 1000)} of ${minutes(durationMs)}`}
        max={length}
        step="any"
        value={at}
        style={{ "--played": `${length && (at / length) * 100}%` } as CSSProperties}
        onChange={({ target }) => seek(target.valueAsNumber)}
        onKeyDown={skip}
      />
      <small>{minutes(at > 0 ? at * 1000 : durationMs)}</small>
      <button
        type="button"
        className={styles.speed}
        aria-label="1.5× speed"
        aria-pressed={isFast}
        onClick={changeSpeed}
      >
        1.5×
      </button>
      {trouble && (
        <p role="alert">
          {TROUBLES[trouble]}
          {trouble === "format" && renew && (
            <Button small look="quiet" onClick={() => void save(renew)}>
              Download
            </Button>
          )}
        </p>
      )}
    </div>
  );
}

/** Loads audio on first play. A URL change doesn't interrupt playback. */
function usePlayer(address: string | undefined, renew: Renew | undefined) {
  const [audio] = useState(() => new Audio());
  const [isPlaying, setPlaying] = useState(false);
  const [at, setAt] = useState(0);
  const [trouble, setTrouble] = useState<keyof typeof TROUBLES>();
  const isRenewed = useRef(false);
  const play = (from: string | undefined) => {
    if (from) audio.src = from;
    if (from) audio.currentTime = at;
    if (speaking !== audio) speaking?.pause();
    speaking = audio;
    // The `error` event reports the cause.
    audio.play().catch(() => setPlaying(!audio.paused && !audio.error));
  };
  const mend = async () => {
    setPlaying(false);
    if (isRenewed.current || !renew)
      return setTrouble(audio.error?.code === MediaError.MEDIA_ERR_NETWORK ? "network" : "format");
    isRenewed.current = true;
    const file = await renew().catch(() => setTrouble("network"));
    if (file?.url && speaking === audio) play(file.url);
  };
  useEffect(() => {
    audio.onplay = () => setPlaying(true);
    audio.onpause = () => setPlaying(false);
    audio.ontimeupdate = () => audio.readyState > 0 && !audio.ended && setAt(audio.currentTime);
    audio.onended = () => setAt(0);
    audio.onerror = mend;
  });
  useEffect(
    () => () => {
      audio.pause();
      if (speaking === audio) speaking = undefined;
    },
    [audio],
  );
  const toggle = () => {
    if (isPlaying) return audio.pause();
    isRenewed.current = false;
    setTrouble(undefined);
    play(audio.src && !audio.error ? undefined : address);
  };
  const seek = (seconds: number) => {
    audio.currentTime = seconds;
    setAt(seconds);
  };
  return { audio, isPlaying, at, trouble, toggle, seek };
}
