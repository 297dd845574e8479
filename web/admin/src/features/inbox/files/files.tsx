/** The photos, PDFs and voice messages of one message, each with its own state. */
import { use } from "react";
import type { Upload } from "../../../../../files/uploads.js";
import type { ChatFile } from "../../../api/types.ts";
import { useIsOffline, useOnlineEntry } from "../../../app/network.ts";
import { useMe } from "../../../app/session.ts";
import { isAwaited } from "../../../live/chats.ts";
import { Button, buttonClass } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { MenuButton } from "../../../ui/menu-button.tsx";
import { useNow } from "../clock.ts";
import { time } from "../time.ts";
import { FILE_NOUNS } from "../words.ts";
import styles from "./files.module.css";
import { OpenOverChat } from "./over-chat.tsx";
import { Picture } from "./picture.tsx";
import { useKeptFiles } from "./use-kept-files.ts";
import { type Stored, save, useRenew } from "./use-renew.ts";
import { Voice } from "./voice.tsx";
import { failureOf, sizeOf, titleOf } from "./words.ts";

interface Origin {
  from: string;
  /** Undefined until the server has stored the message. */
  stored?: Stored;
}

export function Files({ files, ours, ...origin }: Origin & { files: readonly ChatFile[]; ours: boolean }) {
  const kept = useKeptFiles();
  const open = use(OpenOverChat);
  const isAdmin = useMe().role === "admin";
  const online = useOnlineEntry();
  return (
    <div className={styles.files} data-ours={ours ? "" : undefined}>
      {files.map((file) => {
        const upload = file.state === "coming" ? kept.upload(file.id) : undefined;
        const noun = FILE_NOUNS[file.kind];
        const run = () => open({ removing: file });
        return (
          <div key={file.id} className={styles.file}>
            <div className={styles.frame} data-kind={file.kind}>
              {file.state === "here" || upload ? (
                <Present file={file} {...origin} />
              ) : (
                <Absent file={file} ours={ours} {...origin} />
              )}
            </div>
            {isAdmin && file.state === "here" && (
              <MenuButton
                label={`Options for this ${noun}`}
                className={`${buttonClass("icon")} ${styles.options}`}
                entries={[[{ icon: "trash", label: `Remove ${noun}…`, danger: true, run, ...online }]]}
              >
                <Icon name="more" />
              </MenuButton>
            )}
            {upload && <Progress upload={upload} />}
          </div>
        );
      })}
    </div>
  );
}

/** Renders the server's copy, or the local copy until the upload finishes. */
function Present({ file, from, stored }: Origin & { file: ChatFile }) {
  const kept = useKeptFiles();
  const open = use(OpenOverChat);
  const renew = useRenew(stored, file.id);
  const isHere = file.state === "here";
  const own = isHere ? undefined : kept.address(file.id);
  if (file.kind === "voice")
    return (
      <Voice address={own ?? file.url} durationMs={file.duration_ms} renew={isHere ? renew : undefined} />
    );
  if (file.kind === "photo") {
    const whose = from === "You" ? "Your photo" : `Photo from ${from}`;
    const alt = stored ? `${whose}, ${time(stored.at)}` : whose;
    return (
      <button
        type="button"
        className={styles.photo}
        disabled={!isHere}
        onClick={() => open({ viewing: file.id })}
      >
        {own ? (
          <img src={own} alt={alt} draggable={false} />
        ) : (
          <Picture address={file.small_url} alt={alt} renew={renew} />
        )}
      </button>
    );
  }
  const bytes = file.bytes || kept.upload(file.id)?.draft.blob.size;
  return (
    <button
      type="button"
      className={styles.document}
      disabled={!isHere}
      title="Download"
      onClick={() => void save(renew)}
    >
      <Icon name="file" size={24} />
      <span>
        <bdi>{file.name ?? "Document"}</bdi> <small>PDF{bytes ? ` · ${sizeOf(bytes)}` : ""}</small>
      </span>
    </button>
  );
}

function Absent({
  file: { id, kind, state, refused },
  stored,
  ours,
}: Origin & { file: ChatFile; ours: boolean }) {
  const isGivenUp = useKeptFiles().places.get(id)?.stage === "given_up";
  const isLate = useNow((now) => Number(stored !== undefined && !isAwaited(stored.at, now))) > 0;
  if (state === "removed") return <p className={styles.absent}>{titleOf(kind)} removed</p>;
  const noun = FILE_NOUNS[kind];
  if (!(isLate || isGivenUp || refused)) return <p className={styles.absent}>A {noun} is uploading…</p>;
  return (
    <p className={styles.absent}>
      The {noun} didn't upload. {ours ? "Send" : "Ask for"} it again.
    </p>
  );
}

function Progress({ upload: { draft, state, code, chat } }: { upload: Upload }) {
  const kept = useKeptFiles();
  const isOffline = useIsOffline();
  const noun = FILE_NOUNS[draft.kind];
  if (state === "sent") return null;
  if (state === "failed")
    return (
      <p className={styles.failed} role="alert">
        Couldn't send this {noun}. {failureOf(code)}
        <span>
          <Button small look="quiet" onClick={() => kept.retry(draft.id)}>
            Try again
          </Button>
          <Button small look="quiet" onClick={() => kept.move([draft.id], "given_up")}>
            Remove
          </Button>
        </span>
      </p>
    );
  if (isOffline) return <p className={styles.progress}>We'll send the {noun} when you're back online.</p>;
  // Before the upload starts, the pending message shows the status.
  return chat ? <p className={styles.progress}>Sending {noun}…</p> : null;
}
