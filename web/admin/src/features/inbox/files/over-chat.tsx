/** Hosts the photo viewer and remove dialog outside the virtualized list, whose rows unmount off screen. */
import { createContext, lazy, type ReactNode, useState } from "react";
import type { ChatFile } from "../../../api/types.ts";
import { Late, part } from "../../../ui/part.tsx";
import { toastMissing } from "../../../ui/toast.tsx";

const Viewer = lazy(part(() => import("./viewer.tsx")));
const RemoveDialog = lazy(part(() => import("./remove-dialog.tsx")));

export interface Opened {
  /** ID of the photo being viewed. */
  viewing?: string;
  removing?: ChatFile;
}

export const OpenOverChat = createContext<(opened: Opened) => void>(() => undefined);

export function OverChat({ chat, children }: { chat: string; children: ReactNode }) {
  const [{ viewing, removing }, open] = useState<Opened>({});
  const missing = () => {
    open({});
    toastMissing();
  };
  return (
    <OpenOverChat value={open}>
      {children}
      {(viewing || removing) && (
        <Late onMissing={missing}>
          {viewing && <Viewer chat={chat} id={viewing} open={open} />}
          {removing && <RemoveDialog chat={chat} file={removing} onClose={() => open({})} />}
        </Late>
      )}
    </OpenOverChat>
  );
}
