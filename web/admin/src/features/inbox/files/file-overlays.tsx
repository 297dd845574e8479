/** Hosts the photo viewer and remove dialogs outside the virtualized list, whose rows unmount off screen. */

import type { ChatFile, Conversation, Message, Note } from "@deskbell/core/api/types.ts";
import { createContext, lazy, type ReactNode, useState } from "react";
import { LazyBoundary, lazyImport } from "../../../ui/lazy-import.tsx";
import { toastChunkLoadError } from "../../../ui/toast.tsx";

const PhotoViewer = lazy(lazyImport(() => import("./photo-viewer.tsx")));
const RemoveFileDialog = lazy(lazyImport(() => import("./remove-dialog.tsx")));
const RemoveMessageDialog = lazy(lazyImport(() => import("../chat/dialogs/remove-message-dialog.tsx")));
const RemoveNoteDialog = lazy(lazyImport(() => import("../chat/dialogs/remove-note-dialog.tsx")));

export interface OverlayState {
  /** ID of the photo being viewed. */
  viewing?: string;
  removing?: ChatFile;
  removingMessage?: Message;
  removingNote?: Note;
}

export const OpenOverlayContext = createContext<(overlay: OverlayState) => void>(() => undefined);

export function FileOverlays({
  conversation,
  children,
}: {
  conversation: Conversation;
  children: ReactNode;
}) {
  const chat = conversation.id;
  const [{ viewing, removing, removingMessage, removingNote }, open] = useState<OverlayState>({});
  const onLoadError = () => {
    open({});
    toastChunkLoadError();
  };

  return (
    <OpenOverlayContext value={open}>
      {children}
      {(viewing || removing || removingMessage || removingNote) && (
        <LazyBoundary onLoadError={onLoadError}>
          {viewing && <PhotoViewer chat={chat} id={viewing} open={open} />}
          {removing && <RemoveFileDialog chat={chat} file={removing} onClose={() => open({})} />}
          {removingMessage && (
            <RemoveMessageDialog
              conversation={conversation}
              message={removingMessage}
              onClose={() => open({})}
            />
          )}
          {removingNote && <RemoveNoteDialog chat={chat} note={removingNote} onClose={() => open({})} />}
        </LazyBoundary>
      )}
    </OpenOverlayContext>
  );
}
