import { useSyncExternalStore } from "react";
import { useMe } from "../../../app/session.ts";
import { filesOf, type KeptFiles } from "../../../live/kept-files.ts";

/** The files that this browser has for customers; the component is drawn anew when anything happens to them. */
export function useKeptFiles(): KeptFiles {
  const kept = filesOf(useMe().id);
  useSyncExternalStore(kept.subscribe, () => kept.version);
  return kept;
}

/** Whether files wait to go with a chat's next answer. */
export function useHasChosen(chat: string): boolean {
  const kept = filesOf(useMe().id);
  return useSyncExternalStore(kept.subscribe, () =>
    [...kept.places.values()].some((place) => place.chat === chat && place.stage === "chosen"),
  );
}
