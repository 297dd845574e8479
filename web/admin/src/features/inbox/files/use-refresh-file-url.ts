/** File URLs expire after an hour or two. Refetching the message returns a new URL. */
import type { ChatFile } from "@deskbell/core/api/types.ts";
import { useEngine } from "../../../live/provider.tsx";
import { toast, toastError } from "../../../ui/toast.tsx";

/** The message that a file belongs to. */
export interface MessageRef {
  chat: string;
  seq: number;
  at: string;
}

/** Returns the file with a fresh URL. Rejects when offline. */
export type RefreshFile = () => Promise<ChatFile | undefined>;

export function useRefreshFileUrl(stored: MessageRef | undefined, id: string): RefreshFile {
  const engine = useEngine();
  return async () => {
    if (!stored) {
      return undefined;
    }
    const conversationId = stored.chat;
    const afterSeq = stored.seq - 1;
    const { messages } = await engine.ports.fetchMessages(conversationId, afterSeq, 1);
    engine.dispatch({ type: "loaded", conversationId, afterSeq, messages, hasMore: false });
    return messages[0]?.files?.find((file) => file.id === id);
  };
}

/** Always refreshes the URL first, since an expired one would navigate to an error page. */
export async function downloadFile(refresh: RefreshFile): Promise<void> {
  try {
    const url = (await refresh())?.url;
    if (url) {
      location.assign(`${url}?download`);
    } else {
      toast({ title: "This file is no longer available" });
    }
  } catch (error) {
    toastError("Couldn't download the file", error);
  }
}
