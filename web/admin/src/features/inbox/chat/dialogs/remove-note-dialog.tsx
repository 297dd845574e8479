/** Confirms removing an internal note. */

import type { Note } from "@deskbell/core/api/types.ts";
import { useQueryClient } from "@tanstack/react-query";
import { api } from "../../../../api/client.ts";
import { ConfirmDialog } from "../../../../ui/confirm-dialog.tsx";
import styles from "./remove-message-dialog.module.css";
import { useFocusAfterRemoval } from "./use-focus-after-removal.ts";

interface Props {
  chat: string;
  note: Note;
  onClose: () => void;
}

export default function RemoveNoteDialog({ chat, note, onClose }: Props) {
  const queries = useQueryClient();
  const onRemoved = useFocusAfterRemoval();

  const remove = async () => {
    const path = { id: chat, note_id: note.id };
    await api.DELETE("/api/v1/conversations/{id}/notes/{note_id}", { params: { path } });

    onRemoved();
    void queries.invalidateQueries({ queryKey: ["timeline", chat] });
  };

  return (
    <ConfirmDialog
      open
      onClose={onClose}
      title="Remove this note?"
      action="Remove permanently"
      onConfirm={remove}
    >
      <div className={styles.content}>
        <blockquote className={styles.quote} dir="auto">
          {note.body}
        </blockquote>
        <p>Your team will see “(Note removed)” instead.</p>
      </div>
    </ConfirmDialog>
  );
}
