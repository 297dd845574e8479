/** Attachments for a chat's next reply. Processing continues when the user switches chats. */

import {
  REJECTION_MESSAGES,
  STORAGE_NOT_CONFIGURED,
  TOO_MANY_FILES,
} from "@deskbell/core/conversations/file-strings.ts";
import { useSyncExternalStore } from "react";
import { announce, type Draft, FILES_MAX, prepare } from "../../../../../files/prepare.js";
import { useLive } from "../../../live/provider.tsx";
import { ChunkLoadError } from "../../../ui/lazy-import.tsx";
import { toastChunkLoadError } from "../../../ui/toast.tsx";
import { useFileStorage } from "../../health/queries.ts";
import { useFileStore } from "./use-file-store.ts";

interface PreparationState {
  /** Number of files being processed. */
  preparing: number;
  /** Warnings about the last selection or recording. */
  warnings: readonly string[];
}

const IDLE: PreparationState = { preparing: 0, warnings: [] };
const stateByChat = new Map<string, PreparationState>();
const listeners = new Set<() => void>();
/** Files are processed one at a time to limit memory use. */
let queue = Promise.resolve();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function updateState(chat: string, next: (preparation: PreparationState) => Partial<PreparationState>): void {
  const preparation = stateByChat.get(chat) ?? IDLE;
  stateByChat.set(chat, { ...preparation, ...next(preparation) });
  for (const listener of listeners) {
    listener();
  }
}

/** `task` may resolve to a warning for the user. */
function enqueue(chat: string, name: string, task: () => Promise<string | undefined>): void {
  updateState(chat, ({ preparing }) => ({ preparing: preparing + 1 }));
  queue = queue.then(async () => {
    const warning = await task().catch((error) =>
      error instanceof ChunkLoadError ? void toastChunkLoadError() : `Couldn't read ${name}. Try again.`,
    );
    updateState(chat, ({ preparing, warnings }) => ({
      preparing: preparing - 1,
      warnings: warning ? [...warnings, warning] : warnings,
    }));
  });
}

export type DraftAttachments = ReturnType<typeof useDraftAttachments>;

export function useDraftAttachments(chat: string, isReply: boolean) {
  const fileStore = useFileStore();
  const storage = useFileStorage();
  const outbox = useLive((state) => state.outbox);
  const preparation = useSyncExternalStore(subscribe, () => stateByChat.get(chat) ?? IDLE);

  // Files in the outbox are hidden, and reappear if their reply is canceled for editing.
  const outboxFileIds = outbox.flatMap(({ files = [] }) => files.map(({ id }) => id));
  const draftsInStage = (...stages: string[]) =>
    [...fileStore.entries]
      .filter(
        ([id, place]) => place.chat === chat && stages.includes(place.stage) && !outboxFileIds.includes(id),
      )
      .flatMap(([id]) => fileStore.upload(id)?.draft ?? []);

  const all = draftsInStage("chosen", "aside");
  const forReply = draftsInStage("chosen");
  const aside = draftsInStage("aside");
  const freeSlots = Math.max(0, FILES_MAX - all.length - preparation.preparing);

  const setWarnings = (...warnings: string[]) => updateState(chat, () => ({ warnings }));
  const ids = (drafts: Draft[]) => drafts.map(({ id }) => id);

  return {
    ...preparation,
    all,
    forReply,
    aside,
    setWarnings,
    isReady: preparation.preparing === 0 && forReply.length <= FILES_MAX,
    addFiles(files: readonly File[]): void {
      if (storage === null) {
        return setWarnings(STORAGE_NOT_CONFIGURED);
      }

      setWarnings(...(files.length > freeSlots ? [TOO_MANY_FILES] : []));
      for (const file of files.slice(0, freeSlots)) {
        enqueue(chat, file.name, async () => {
          const draft = await prepare(file);
          if (typeof draft === "string") {
            return `${file.name}: ${REJECTION_MESSAGES[draft]}`;
          }
          await fileStore.add(chat, draft, isReply ? "chosen" : "aside");
        });
      }
    },
    /** Returns whether another file fits, and warns if not. */
    checkCapacity(): boolean {
      setWarnings(...(freeSlots > 0 ? [] : [TOO_MANY_FILES]));
      return freeSlots > 0;
    },
    addRecording(draft: Draft, warning: string | undefined): void {
      enqueue(chat, "the recording", () => fileStore.add(chat, draft, "chosen").then(() => warning));
    },
    remove(id: string): void {
      fileStore.remove(id);
      setWarnings();
    },
    setAside: () => fileStore.setStage(ids(forReply), "aside"),
    attachToReply: () => fileStore.setStage(ids(aside), "chosen"),
    /** Returns the attachment metadata for the outgoing reply. */
    prepareToSend() {
      setWarnings();
      return forReply.map(announce);
    },
  };
}
