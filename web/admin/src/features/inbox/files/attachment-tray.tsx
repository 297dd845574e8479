/** Shows draft attachments above the composer. */

import { TOO_MANY_FILES } from "@deskbell/core/conversations/file-strings.ts";
import { type Draft, FILES_MAX } from "../../../../../files/prepare.js";
import { HAS_KEYBOARD } from "../../../app/shortcuts.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Spinner } from "../../../ui/spinner.tsx";
import styles from "./attachment-tray.module.css";
import type { DraftAttachments } from "./use-draft-attachments.ts";
import { useFileStore } from "./use-file-store.ts";
import { VoicePlayer } from "./voice-player.tsx";

/** Skipped on touch screens, where focusing would open the keyboard. */
const focusComposer = () => HAS_KEYBOARD.matches && document.getElementById("composer")?.focus();

export function AttachmentTray({
  attachments,
  isReply,
}: {
  attachments: DraftAttachments;
  isReply: boolean;
}) {
  const { all, forReply, aside, preparing } = attachments;
  const warnings = forReply.length > FILES_MAX ? [TOO_MANY_FILES] : attachments.warnings;
  const waiting = isReply ? aside : all;

  const remove = (id: string) => {
    attachments.remove(id);
    focusComposer();
  };
  const attachToReply = () => {
    attachments.attachToReply();
    focusComposer();
  };

  return (
    <div className={styles.tray}>
      {(all.length > 0 || preparing > 0) && (
        <ul aria-label="Attachments">
          {all.map((draft, index) => (
            <li key={draft.id} data-aside={waiting.includes(draft) ? "" : undefined}>
              <AttachmentPreview draft={draft} position={index + 1} onRemove={() => remove(draft.id)} />
            </li>
          ))}
          {preparing > 0 && (
            <li>
              <Spinner label="Preparing file…" />
            </li>
          )}
        </ul>
      )}
      {waiting.length > 0 && (
        <p role="status">
          Notes can't include attachments. {waiting.length === 1 ? "This file" : "These files"} will stay
          here, unsent.
          {isReply && (
            <Button small variant="quiet" onClick={attachToReply}>
              Attach to reply
            </Button>
          )}
        </p>
      )}
      {warnings.length > 0 && (
        <p role="alert" className={styles.warnings}>
          {[...new Set(warnings)].join("\n")}
        </p>
      )}
    </div>
  );
}

function AttachmentPreview({
  draft,
  position,
  onRemove,
}: {
  draft: Draft;
  position: number;
  onRemove: () => void;
}) {
  const url = useFileStore().objectUrl(draft.id);

  if (draft.kind === "voice") {
    return (
      <>
        <VoicePlayer url={url} durationMs={draft.duration_ms} />
        <Button variant="quiet" onClick={onRemove}>
          Delete
        </Button>
      </>
    );
  }

  const name = draft.name ?? `Photo ${position}`;
  return (
    <>
      {draft.name === undefined ? (
        <img src={url} alt={name} draggable={false} />
      ) : (
        <span className={styles.name}>
          <Icon name="file" />
          <bdi>{name}</bdi>
        </span>
      )}
      <IconButton icon="close" label={`Remove ${name}`} onClick={onRemove} />
    </>
  );
}
