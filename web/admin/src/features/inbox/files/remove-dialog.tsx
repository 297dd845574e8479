/** Confirms removing a file from a chat, such as a credit card photo or an offensive image. */

import type { ChatFile } from "@deskbell/core/api/types.ts";
import { describeDeletion, fileKindTitle } from "@deskbell/core/conversations/file-strings.ts";
import { FILE_NOUNS } from "@deskbell/core/conversations/strings.ts";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { api } from "../../../api/client.ts";
import { useEngine } from "../../../live/provider.tsx";
import { ConfirmDialog } from "../../../ui/confirm-dialog.tsx";
import { useFileStorage } from "../../health/queries.ts";

interface Props {
  chat: string;
  file: ChatFile;
  onClose: () => void;
}

const focusMessages = () => document.querySelector<HTMLElement>("[role=log]")?.focus();

export default function RemoveFileDialog({ chat, file, onClose }: Props) {
  const engine = useEngine();
  const queries = useQueryClient();
  const storage = useFileStorage();

  // The previously focused element is removed along with the file.
  const isRemoved = useRef(false);
  useEffect(() => () => void (isRemoved.current && setTimeout(focusMessages)), []);

  const remove = async () => {
    const params = { path: { id: chat, file_id: file.id } };
    await api.DELETE("/api/v1/conversations/{id}/files/{file_id}", { params });
    isRemoved.current = true;
    engine.dispatch({ type: "reread", conversationId: chat });
    void queries.invalidateQueries({ queryKey: ["timeline", chat] });
  };

  return (
    <ConfirmDialog
      open
      onClose={onClose}
      title={`Remove this ${FILE_NOUNS[file.kind]}?`}
      action="Remove permanently"
      onConfirm={remove}
    >
      You and the customer will see “{fileKindTitle(file.kind)} removed” instead. The file will be{" "}
      {describeDeletion(storage?.backup_days ?? 0)}.
    </ConfirmDialog>
  );
}
