/** Attachment, quick reply, and note buttons for the composer. On phones they collapse into a + menu. */
import { canRecord } from "../../../../../../files/record.js";
import { useIsPhone } from "../../../../app/breakpoints.ts";
import { buttonClass, IconButton } from "../../../../ui/button.tsx";
import { Icon } from "../../../../ui/icon.tsx";
import { MenuButton } from "../../../../ui/menu-button.tsx";
import { useFileStorage } from "../../../health/queries.ts";
import type { DraftKind } from "../../drafts.ts";
import styles from "./composer.module.css";

interface Props {
  kind: DraftKind;
  onKind: (kind: DraftKind) => void;
  onQuickReplies: () => void;
  onPhoto: () => void;
  onVoice: () => void;
}

export function ComposerTools({ kind, onKind, onQuickReplies, onPhoto, onVoice }: Props) {
  const isNote = kind === "note";
  const hasPhoto = Boolean(useFileStorage());
  const hasVoice = hasPhoto && canRecord();
  const toggle = () => onKind(isNote ? "reply" : "note");

  if (!useIsPhone()) {
    return (
      <div className={styles.tools}>
        {hasPhoto && (
          <IconButton icon="camera" label="Photo, video, or file" disabled={isNote} onClick={onPhoto} />
        )}
        {hasVoice && <IconButton icon="mic" label="Voice message" disabled={isNote} onClick={onVoice} />}
        <IconButton icon="slash" label="Quick replies" onClick={onQuickReplies} />
        <IconButton icon="note" label="Add internal note" aria-pressed={isNote} onClick={toggle} />
      </div>
    );
  }

  const replyOnly = { disabled: isNote, hint: isNote ? "Replies only" : undefined };
  return (
    <MenuButton
      label={hasPhoto ? `Photo, ${hasVoice ? "voice, " : ""}quick replies, note` : "Quick replies, note"}
      className={`${buttonClass("icon")} ${styles.tools}`}
      entries={[
        [
          hasPhoto && { icon: "camera", label: "Photo, video, or file", ...replyOnly, run: onPhoto },
          hasVoice && {
            icon: "mic",
            label: "Voice message",
            ...replyOnly,
            focusId: "stop-recording",
            run: onVoice,
          },
          { icon: "bolt", label: "Quick replies", focusId: "composer", run: onQuickReplies },
          {
            icon: isNote ? "chat" : "note",
            label: isNote ? "Reply to customer" : "Add internal note",
            focusId: "composer",
            run: toggle,
          },
        ],
      ]}
    >
      <Icon name="plus" />
    </MenuButton>
  );
}
