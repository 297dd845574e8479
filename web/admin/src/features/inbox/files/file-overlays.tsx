/** Hosts the photo viewer and remove dialog outside the virtualized list, whose rows unmount off screen. */

import type { ChatFile } from "@deskbell/core/api/types.ts";
import { createContext, lazy, type ReactNode, useState } from "react";
import { LazyBoundary, lazyImport } from "../../../ui/lazy-import.tsx";
import { toastChunkLoadError } from "../../../ui/toast.tsx";

const PhotoViewer = lazy(lazyImport(() => import("./photo-viewer.tsx")));
const RemoveFileDialog = lazy(lazyImport(() => import("./remove-dialog.tsx")));

export interface OverlayState {
  /** ID of the photo being viewed. */
  viewing?: string;
  removing?: ChatFile;
}

export const OpenOverlayContext = createContext<(overlay: OverlayState) => void>(() => undefined);

export function FileOverlays({ chat, children }: { chat: string; children: ReactNode }) {
  const [{ viewing, removing }, open] = useState<OverlayState>({});
  const onLoadError = () => {
    open({});
    toastChunkLoadError();
  };

  return (
    <OpenOverlayContext value={open}>
      {children}
      {(viewing || removing) && (
        <LazyBoundary onLoadError={onLoadError}>
          {viewing && <PhotoViewer chat={chat} id={viewing} open={open} />}
          {removing && <RemoveFileDialog chat={chat} file={removing} onClose={() => open({})} />}
        </LazyBoundary>
      )}
    </OpenOverlayContext>
  );
}
