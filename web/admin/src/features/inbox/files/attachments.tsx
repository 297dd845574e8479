/** The attachments of one message, each with its own state. */

import type { ChatFile } from "@deskbell/core/api/types.ts";
import {
  fileKindTitle,
  formatFileSize,
  uploadErrorMessage,
} from "@deskbell/core/conversations/file-strings.ts";
import { FILE_NOUNS } from "@deskbell/core/conversations/strings.ts";
import { isWithinUploadWindow } from "@deskbell/core/live/thread-sync.ts";
import { formatTime } from "@deskbell/core/time/format.ts";
import { use } from "react";
import type { Upload } from "../../../../../files/uploads.js";
import { useDisabledWhenOffline, useIsOffline } from "../../../app/offline-status.ts";
import { useMe } from "../../../app/session.ts";
import { useNowEverySecond } from "../../../time/use-now.ts";
import { Button, buttonClass } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { MenuButton, type MenuEntry } from "../../../ui/menu-button.tsx";
import styles from "./attachments.module.css";
import { OpenOverlayContext } from "./file-overlays.tsx";
import { MediaPlayer } from "./media-player.tsx";
import { RefreshingImage } from "./refreshing-image.tsx";
import { useFileStore } from "./use-file-store.ts";
import { downloadFile, type MessageRef, useRefreshFileUrl } from "./use-refresh-file-url.ts";
import { VoicePlayer } from "./voice-player.tsx";

interface AttachmentSource {
  from: string;
  /** Undefined until the server has stored the message. */
  stored?: MessageRef;
}

export function Attachments({
  files,
  ours,
  removeMessage = false,
  ...origin
}: AttachmentSource & { files: readonly ChatFile[]; ours: boolean; removeMessage?: MenuEntry | false }) {
  const fileStore = useFileStore();
  const open = use(OpenOverlayContext);
  const isAdmin = useMe().role === "admin";
  const online = useDisabledWhenOffline();

  return (
    <div className={styles.files} data-ours={ours ? "" : undefined}>
      {files.map((file) => {
        const upload = file.state === "coming" ? fileStore.upload(file.id) : undefined;
        const noun = FILE_NOUNS[file.kind];
        const removeFile: MenuEntry | false = isAdmin &&
          file.state === "here" && {
            icon: "trash",
            label: `Remove ${noun}…`,
            danger: true,
            run: () => open({ removing: file }),
            ...online,
          };

        return (
          <div key={file.id} className={styles.file}>
            <div className={styles.frame} data-kind={upload?.draft.name ? "document" : file.kind}>
              {file.state === "here" || upload ? (
                <AttachmentContent file={file} {...origin} />
              ) : (
                <AttachmentPlaceholder file={file} ours={ours} {...origin} />
              )}
            </div>
            {(removeFile || removeMessage) && (
              <MenuButton
                label={`Options for this ${noun}`}
                className={`${buttonClass("icon")} ${styles.options}`}
                entries={[[removeFile, removeMessage]]}
              >
                <Icon name="more" />
              </MenuButton>
            )}
            {upload && <UploadProgress upload={upload} />}
          </div>
        );
      })}
    </div>
  );
}

/** Renders the server's copy, or the local copy until the upload finishes. */
function AttachmentContent({ file, from, stored }: AttachmentSource & { file: ChatFile }) {
  const fileStore = useFileStore();
  const open = use(OpenOverlayContext);
  const refresh = useRefreshFileUrl(stored, file.id);
  const isUploaded = file.state === "here";
  const localUrl = isUploaded ? undefined : fileStore.objectUrl(file.id);

  if (file.kind === "voice") {
    return (
      <VoicePlayer
        url={localUrl ?? file.url}
        durationMs={file.duration_ms}
        refresh={isUploaded ? refresh : undefined}
      />
    );
  }

  const draft = isUploaded ? undefined : fileStore.upload(file.id)?.draft;
  if (file.kind === "photo" && !draft?.name) {
    const label = from === "You" ? "Your photo" : `Photo from ${from}`;
    const alt = stored ? `${label}, ${formatTime(stored.at)}` : label;
    return (
      <button
        type="button"
        className={styles.photo}
        disabled={!isUploaded}
        onClick={() => open({ viewing: file.id })}
      >
        {localUrl ? (
          <img src={localUrl} alt={alt} draggable={false} />
        ) : (
          <RefreshingImage url={file.small_url} alt={alt} refresh={refresh} />
        )}
      </button>
    );
  }

  const isMedia = isUploaded && (file.kind === "video" || file.kind === "audio");
  const bytes = file.bytes || draft?.blob.size;
  const name = file.name ?? draft?.name;
  const format = name?.match(/\.(\w{2,4})$/)?.[1]?.toUpperCase();
  const facts = [
    format,
    bytes && formatFileSize(bytes),
    file.media_type?.startsWith("image/") && "Download to view",
  ];

  const download = (
    <button
      type="button"
      className={styles.document}
      disabled={!isUploaded}
      title="Download"
      onClick={() => void downloadFile(refresh)}
    >
      <Icon name="file" size={24} />
      <span>
        <bdi>{isMedia ? `Download ${FILE_NOUNS[file.kind]}` : (name ?? "Document")}</bdi>{" "}
        <small>{facts.filter(Boolean).join(" · ")}</small>
      </span>
    </button>
  );

  const label = from === "You" ? `Your ${FILE_NOUNS[file.kind]}` : `${fileKindTitle(file.kind)} from ${from}`;
  return (
    <>
      {isMedia && <MediaPlayer file={file} label={label} refresh={refresh} />}
      {download}
    </>
  );
}

function AttachmentPlaceholder({
  file: { id, kind, state, refused },
  stored,
  ours,
}: AttachmentSource & { file: ChatFile; ours: boolean }) {
  const isAbandoned = useFileStore().entries.get(id)?.stage === "given_up";
  const isLate =
    useNowEverySecond((now) => Number(stored !== undefined && !isWithinUploadWindow(stored.at, now))) > 0;

  if (state === "removed") {
    return <p className={styles.placeholder}>{fileKindTitle(kind)} removed</p>;
  }

  const noun = FILE_NOUNS[kind];
  const isLost = isLate || isAbandoned || refused;
  if (!isLost) {
    return <p className={styles.placeholder}>A {noun} is uploading…</p>;
  }
  return (
    <p className={styles.placeholder}>
      The {noun} didn't upload. {ours ? "Send" : "Ask for"} it again.
    </p>
  );
}

function UploadProgress({ upload: { draft, state, code, chat, percent = 0 } }: { upload: Upload }) {
  const fileStore = useFileStore();
  const isOffline = useIsOffline();
  const noun = FILE_NOUNS[draft.kind];

  if (state === "sent") {
    return null;
  }
  if (state === "failed") {
    return (
      <p className={styles.failed} role="alert">
        Couldn't send this {noun}. {uploadErrorMessage(code)}
        <span>
          <Button small variant="quiet" onClick={() => fileStore.retry(draft.id)}>
            Try again
          </Button>
          <Button small variant="quiet" onClick={() => fileStore.cancel(draft.id)}>
            Remove
          </Button>
        </span>
      </p>
    );
  }

  // Before the upload starts, the pending message shows the status.
  if (!chat && !isOffline) {
    return null;
  }

  return (
    <p className={styles.progress}>
      {isOffline ? `We'll send the ${noun} when you're back online.` : `Sending ${noun}…`}
      {!isOffline && <progress max={100} value={percent} aria-label="Upload progress" />}
      {chat && (
        <Button
          small
          variant="quiet"
          aria-label={`Cancel sending ${noun}`}
          onClick={() => fileStore.cancel(draft.id)}
        >
          Cancel
        </Button>
      )}
    </p>
  );
}
