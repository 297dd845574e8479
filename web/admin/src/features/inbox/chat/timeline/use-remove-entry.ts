/** The menu entry that removes a message or note. */
import { use } from "react";
import { useDisabledWhenOffline } from "../../../../app/offline-status.ts";
import { useMe } from "../../../../app/session.ts";
import type { MenuEntry } from "../../../../ui/menu-button.tsx";
import { toast } from "../../../../ui/toast.tsx";
import { OpenOverlayContext, type OverlayState } from "../../files/file-overlays.tsx";

const NOT_ALLOWED = {
  message: "You can remove only your own replies. An administrator can remove any message.",
  note: "You can remove only your own notes. An administrator can remove any note.",
};

/** It's shown even if the user isn't allowed, so that an agent who sees a card number learns whom to ask. */
export function useRemoveEntry(
  kind: keyof typeof NOT_ALLOWED,
  authorId: string | null | undefined,
  dialog: OverlayState,
): MenuEntry {
  const me = useMe();
  const open = use(OpenOverlayContext);
  const online = useDisabledWhenOffline();

  const entry = { icon: "trash", label: `Remove ${kind}…` } as const;
  if (me.role !== "admin" && authorId !== me.id) {
    return { ...entry, run: () => toast({ title: "Ask an administrator", text: NOT_ALLOWED[kind] }) };
  }
  return { ...entry, danger: true, run: () => open(dialog), ...online };
}
