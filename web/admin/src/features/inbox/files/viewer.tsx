/** Lightbox for browsing a chat's photos. */

import { Dialog } from "@base-ui/react/dialog";
import { type KeyboardEvent, useEffect, useRef } from "react";
import { useIsOffline } from "../../../app/network.ts";
import { useMe } from "../../../app/session.ts";
import { useLive } from "../../../live/provider.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import dialog from "../../../ui/dialog.module.css";
import { time } from "../time.ts";
import type { Opened } from "./over-chat.tsx";
import { Picture } from "./picture.tsx";
import { save, useRenew } from "./use-renew.ts";
import styles from "./viewer.module.css";

interface Props {
  chat: string;
  id: string;
  open: (opened: Opened) => void;
}

export default function Viewer({ chat, id, open }: Props) {
  const messages = useLive((state) => state.threads[chat]?.messages) ?? [];
  const photos = messages.flatMap(({ seq, created_at: at, files = [] }) =>
    files
      .filter(({ kind, state }) => kind === "photo" && state === "here")
      .map((file) => ({ file, stored: { chat, seq, at } })),
  );
  const index = photos.findIndex(({ file }) => file.id === id);
  const photo = photos[index];
  const renew = useRenew(photo?.stored, id);
  const isAdmin = useMe().role === "admin";
  const isOffline = useIsOffline();
  const popup = useRef<HTMLDivElement>(null);
  // Close if someone else removed the photo.
  useEffect(() => {
    if (index < 0) open({});
  }, [index, open]);
  if (!photo) return null;
  const go = (by: number) => open({ viewing: photos.at((index + by) % photos.length)?.file.id ?? id });
  const onKey = ({ key }: KeyboardEvent) => {
    if (key === "ArrowLeft" || key === "ArrowRight") go(key === "ArrowLeft" ? -1 : 1);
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
            <Picture
              key={id}
              address={photo.file.url}
              alt={`Sent at ${time(photo.stored.at)}`}
              renew={renew}
            />
          </div>
          <footer>
            {photos.length > 1 && <IconButton icon="back" label="Previous photo" onClick={() => go(-1)} />}
            {photos.length > 1 && <IconButton icon="next" label="Next photo" onClick={() => go(1)} />}
            <span />
            {isAdmin && (
              <Button look="grey" disabled={isOffline} onClick={() => open({ removing: photo.file })}>
                Remove photo…
              </Button>
            )}
            <Button onClick={() => void save(renew)}>Download</Button>
          </footer>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
