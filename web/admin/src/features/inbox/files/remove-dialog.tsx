/** Confirms removing a file from a chat, such as a credit card photo or an offensive image. */
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { api } from "../../../api/client.ts";
import type { ChatFile } from "../../../api/types.ts";
import { useEngine } from "../../../live/provider.tsx";
import { Confirm } from "../../../ui/confirm.tsx";
import { useFileStorage } from "../../health/queries.ts";
import { FILE_NOUNS } from "../words.ts";
import { titleOf, whenGone } from "./words.ts";

interface Props {
  chat: string;
  file: ChatFile;
  onClose: () => void;
}

const focusMessages = () => document.querySelector<HTMLElement>("[role=log]")?.focus();

export default function RemoveDialog({ chat, file, onClose }: Props) {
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
    <Confirm
      open
      onClose={onClose}
      title={`Remove this ${FILE_NOUNS[file.kind]}?`}
      action="Remove permanently"
      run={remove}
    >
      You and the customer will see “{titleOf(file.kind)} removed” instead. The file will be{" "}
      {whenGone(storage?.backup_days ?? 0)}.
    </Confirm>
  );
}
