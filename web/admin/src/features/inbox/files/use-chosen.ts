/** Attachments for a chat's next reply. Processing continues when the user switches chats. */
import { useSyncExternalStore } from "react";
import { announce, type Draft, FILES_MAX, prepare } from "../../../../../files/prepare.js";
import { useLive } from "../../../live/provider.tsx";
import { MissingPart } from "../../../ui/part.tsx";
import { toastMissing } from "../../../ui/toast.tsx";
import { useFileStorage } from "../../health/queries.ts";
import { useKeptFiles } from "./use-kept-files.ts";
import { NO_PLACE, REFUSALS, TOO_MANY } from "./words.ts";

interface Work {
  /** Number of files being processed. */
  preparing: number;
  /** Warnings about the last selection or recording. */
  said: readonly string[];
}

const IDLE: Work = { preparing: 0, said: [] };
const works = new Map<string, Work>();
const listeners = new Set<() => void>();
/** Files are processed one at a time to limit memory use. */
let queue = Promise.resolve();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function change(chat: string, next: (work: Work) => Partial<Work>): void {
  const work = works.get(chat) ?? IDLE;
  works.set(chat, { ...work, ...next(work) });
  for (const listener of listeners) listener();
}

/** `task` may resolve to a warning for the user. */
function enqueue(chat: string, name: string, make: () => Promise<string | undefined>): void {
  change(chat, ({ preparing }) => ({ preparing: preparing + 1 }));
  queue = queue.then(async () => {
    const sentence = await make().catch((error) =>
      error instanceof MissingPart ? void toastMissing() : `Couldn't read ${name}. Try again.`,
    );
    change(chat, ({ preparing, said }) => ({
      preparing: preparing - 1,
      said: sentence ? [...said, sentence] : said,
    }));
  });
}

export type Chosen = ReturnType<typeof useChosen>;

export function useChosen(chat: string, isReply: boolean) {
  const kept = useKeptFiles();
  const storage = useFileStorage();
  const outbox = useLive((state) => state.outbox);
  const work = useSyncExternalStore(subscribe, () => works.get(chat) ?? IDLE);
  // Files in the outbox are hidden, and reappear if their reply is canceled for editing.
  const written = outbox.flatMap(({ files = [] }) => files.map(({ id }) => id));
  const at = (...stages: string[]) =>
    [...kept.places]
      .filter(([id, place]) => place.chat === chat && stages.includes(place.stage) && !written.includes(id))
      .flatMap(([id]) => kept.upload(id)?.draft ?? []);
  const [all, forAnswer, aside] = [at("chosen", "aside"), at("chosen"), at("aside")];
  const room = Math.max(0, FILES_MAX - all.length - work.preparing);
  const say = (...said: string[]) => change(chat, () => ({ said }));
  const ids = (drafts: Draft[]) => drafts.map(({ id }) => id);
  return {
    ...work,
    all,
    forAnswer,
    aside,
    say,
    isReady: work.preparing === 0 && forAnswer.length <= FILES_MAX,
    choose(files: readonly File[]): void {
      if (storage === null) return say(NO_PLACE);
      say(...(files.length > room ? [TOO_MANY] : []));
      for (const file of files.slice(0, room))
        enqueue(chat, file.name, async () => {
          const draft = await prepare(file, storage?.reads_heic);
          if (typeof draft === "string") return `${file.name}: ${REFUSALS[draft]}`;
          await kept.add(chat, draft, isReply ? "chosen" : "aside");
        });
    },
    /** Returns whether another file fits, and warns if not. */
    makeRoom(): boolean {
      say(...(room > 0 ? [] : [TOO_MANY]));
      return room > 0;
    },
    addRecording(draft: Draft, sentence: string | undefined): void {
      enqueue(chat, "the recording", () => kept.add(chat, draft, "chosen").then(() => sentence));
    },
    remove(id: string): void {
      kept.remove(id);
      say();
    },
    setAside: () => kept.move(ids(forAnswer), "aside"),
    takeUp: () => kept.move(ids(aside), "chosen"),
    /** Returns the attachment metadata for the outgoing reply. */
    take() {
      say();
      return forAnswer.map(announce);
    },
  };
}
