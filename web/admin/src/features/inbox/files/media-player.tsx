/** Plays video and audio with the browser's own player. */

import type { ChatFile } from "@deskbell/core/api/types.ts";
import { type SyntheticEvent, useRef, useState } from "react";
import styles from "./attachments.module.css";
import type { RefreshFile } from "./use-refresh-file-url.ts";

interface Props {
  file: ChatFile;
  label: string;
  refresh: RefreshFile;
}

export function MediaPlayer({ file, label, refresh }: Props) {
  // A newer URL would restart playback, so it's used only after this one fails.
  const [url, setUrl] = useState(file.url);
  const [problem, setProblem] = useState<"unplayable" | "no_picture">();
  const resumeAt = useRef(0);

  const recover = async ({ currentTarget }: SyntheticEvent<HTMLMediaElement>) => {
    resumeAt.current = currentTarget.currentTime;
    const fresh = (await refresh().catch(() => undefined))?.url;
    if (fresh && fresh !== url) {
      setUrl(fresh);
    } else {
      setProblem("unplayable");
    }
  };

  const onLoadedMetadata = ({ currentTarget: player }: SyntheticEvent<HTMLMediaElement>) => {
    if (resumeAt.current > 0) {
      player.currentTime = resumeAt.current;
    }
    // Without the video codec, such as HEVC, some browsers play only the sound.
    if (player instanceof HTMLVideoElement && player.videoWidth === 0) {
      setProblem("no_picture");
    }
  };

  const Player = file.kind === "video" ? "video" : "audio";
  return (
    <>
      {problem !== "unplayable" && (
        <Player
          className={styles.player}
          src={url}
          controls
          playsInline
          preload="metadata"
          aria-label={label}
          onError={(event) => void recover(event)}
          onLoadedMetadata={onLoadedMetadata}
        />
      )}
      {problem && (
        <p className={styles.placeholder}>
          {problem === "no_picture"
            ? "This browser can play only the sound."
            : "Couldn't play this in the browser."}{" "}
          Download it to open it in another app.
        </p>
      )}
    </>
  );
}
