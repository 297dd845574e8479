/** Lightbox for browsing a chat's photos. */

import { Dialog } from "@base-ui/react/dialog";
import { formatTime } from "@deskbell/core/time/format.ts";
import { type KeyboardEvent, useEffect, useRef } from "react";
import { useIsOffline } from "../../../app/offline-status.ts";
import { useMe } from "../../../app/session.ts";
import { useLive } from "../../../live/provider.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import dialog from "../../../ui/dialog.module.css";
import type { OverlayState } from "./file-overlays.tsx";
import styles from "./photo-viewer.module.css";
import { RefreshingImage } from "./refreshing-image.tsx";
import { downloadFile, useRefreshFileUrl } from "./use-refresh-file-url.ts";

interface Props {
  chat: string;
  id: string;
  open: (overlay: OverlayState) => void;
}

export default function PhotoViewer({ chat, id, open }: Props) {
  const messages = useLive((state) => state.threads[chat]?.messages) ?? [];
  const photos = messages.flatMap(({ seq, created_at: at, files = [] }) =>
    files
      .filter(({ kind, state }) => kind === "photo" && state === "here")
      .map((file) => ({ file, stored: { chat, seq, at } })),
  );
  const index = photos.findIndex(({ file }) => file.id === id);
  const photo = photos[index];

  const refresh = useRefreshFileUrl(photo?.stored, id);
  const isAdmin = useMe().role === "admin";
  const isOffline = useIsOffline();
  const popup = useRef<HTMLDivElement>(null);

  // Close if someone else removed the photo.
  useEffect(() => {
    if (index < 0) {
      open({});
    }
  }, [index, open]);

  if (!photo) {
    return null;
  }

  const showAdjacent = (offset: number) =>
    open({ viewing: photos.at((index + offset) % photos.length)?.file.id ?? id });
  const onKey = ({ key }: KeyboardEvent) => {
    if (key === "ArrowLeft" || key === "ArrowRight") {
      showAdjacent(key === "ArrowLeft" ? -1 : 1);
    }
  };

  return (
    <Dialog.Root open onOpenChange={() => open({})}>
      <Dialog.Portal>
        <Dialog.Backdrop className={dialog.backdrop} />
        <Dialog.Popup ref={popup} initialFocus={popup} className={styles.viewer} onKeyDown={onKey}>
          <header>
            <Dialog.Title aria-live="polite">
              {photos.length > 1 ? `Photo ${index + 1} of ${photos.length}` : "Photo"}
            </Dialog.Title>
            <Dialog.Close render={<IconButton icon="close" label="Back to chat" />} />
          </header>
          <div className={styles.stage}>
            <RefreshingImage
              key={id}
              url={photo.file.url}
              alt={`Sent at ${formatTime(photo.stored.at)}`}
              refresh={refresh}
            />
          </div>
          <footer>
            {photos.length > 1 && (
              <IconButton icon="back" label="Previous photo" data-repeats onClick={() => showAdjacent(-1)} />
            )}
            {photos.length > 1 && (
              <IconButton icon="next" label="Next photo" data-repeats onClick={() => showAdjacent(1)} />
            )}
            <span />
            {isAdmin && (
              <Button variant="gray" disabled={isOffline} onClick={() => open({ removing: photo.file })}>
                Remove photo…
              </Button>
            )}
            <Button onClick={() => void downloadFile(refresh)}>Download</Button>
          </footer>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
