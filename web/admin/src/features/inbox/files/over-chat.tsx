/** What a file opens over its chat. It stands here since lines of the chat are only drawn while they are on the screen. */
import { createContext, lazy, type ReactNode, useState } from "react";
import type { ChatFile } from "../../../api/types.ts";
import { Late, part } from "../../../ui/part.tsx";
import { toastMissing } from "../../../ui/toast.tsx";

const Viewer = lazy(part(() => import("./viewer.tsx")));
const RemoveDialog = lazy(part(() => import("./remove-dialog.tsx")));

export interface Opened {
  /** The id of a photo. */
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
