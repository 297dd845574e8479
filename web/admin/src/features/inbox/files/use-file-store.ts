import { useSyncExternalStore } from "react";
import { useMe } from "../../../app/session.ts";
import { type AttachmentStore, getAttachmentStore } from "../../../live/attachment-store.ts";

/** Subscribes to the outgoing files stored in this browser. */
export function useFileStore(): AttachmentStore {
  const fileStore = getAttachmentStore(useMe().id);
  useSyncExternalStore(fileStore.subscribe, () => fileStore.version);
  return fileStore;
}

/** Whether a chat's next reply has attachments. */
export function useHasDraftAttachments(chat: string): boolean {
  const fileStore = getAttachmentStore(useMe().id);
  return useSyncExternalStore(fileStore.subscribe, () =>
    [...fileStore.entries.values()].some((place) => place.chat === chat && place.stage === "chosen"),
  );
}
