/** Merges concurrent edits to an auto-reply. Only edits to the same language conflict. */

import type { AutoReplyKind } from "./kinds.ts";
import { type AutoReplies, LANGUAGES } from "./queries.ts";

type AutoReply = AutoReplies[AutoReplyKind];

/** Keyed by language tag. */
export type Texts = Readonly<Record<string, string>>;

export class EditConflictError extends Error {
  constructor(readonly theirs: Texts) {
    super(
      "Changes weren't saved because someone else edited this auto-reply. Their version appears below yours.",
    );
    this.name = "Reworded";
  }
}

export const effectiveTexts = ({ standard, texts }: AutoReply): Texts => ({ ...standard, ...texts });

/** Returns the custom texts to save: the stored ones, plus the languages edited since `base`. */
export function mergeEdits(stored: AutoReply, base: Texts, draft: Texts): Texts {
  const { standard = {} } = stored;
  const theirs = effectiveTexts(stored);
  const mine = (tag: string) => draft[tag]?.trim() || standard[tag];
  const changed = Object.keys(LANGUAGES).filter((tag) => mine(tag) !== base[tag]);
  const conflicts = changed.filter((tag) => theirs[tag] !== base[tag] && theirs[tag] !== mine(tag));
  if (conflicts.length > 0)
    throw new EditConflictError(Object.fromEntries(conflicts.map((tag) => [tag, theirs[tag] ?? ""])));
  const all = { ...stored.texts, ...Object.fromEntries(changed.map((tag) => [tag, mine(tag) ?? ""])) };
  return Object.fromEntries(Object.entries(all).filter(([tag, text]) => text && text !== standard[tag]));
}
