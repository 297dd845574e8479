import { useSyncExternalStore } from "react";
import { useMe } from "../../../app/session.ts";
import { filesOf, type KeptFiles } from "../../../live/kept-files.ts";

/** Subscribes to the outgoing files stored in this browser. */
export function useKeptFiles(): KeptFiles {
  const kept = filesOf(useMe().id);
  useSyncExternalStore(kept.subscribe, () => kept.version);
  return kept;
}

/** Whether a chat's next reply has attachments. */
export function useHasChosen(chat: string): boolean {
  const kept = filesOf(useMe().id);
  return useSyncExternalStore(kept.subscribe, () =>
    [...kept.places.values()].some((place) => place.chat === chat && place.stage === "chosen"),
  );
}
