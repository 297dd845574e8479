/** Merges concurrent edits to an auto-reply. Only edits to the same language conflict. */
import { type AutoAnswers, LANGUAGES } from "./data.ts";
import type { Kind } from "./kinds.ts";

type Answer = AutoAnswers[Kind];

/** Keyed by language tag. */
export type Texts = Readonly<Record<string, string>>;

export class Reworded extends Error {
  constructor(readonly theirs: Texts) {
    super(
      "Changes weren't saved because someone else edited this auto-reply. Their version appears below yours.",
    );
    this.name = "Reworded";
  }
}

export const textsOf = ({ standard, texts }: Answer): Texts => ({ ...standard, ...texts });

/** Returns the custom texts to save: the stored ones, plus the languages edited since `base`. */
export function reworded(stored: Answer, began: Texts, typed: Texts): Texts {
  const { standard = {} } = stored;
  const theirs = textsOf(stored);
  const mine = (tag: string) => typed[tag]?.trim() || standard[tag];
  const changed = Object.keys(LANGUAGES).filter((tag) => mine(tag) !== began[tag]);
  const clashes = changed.filter((tag) => theirs[tag] !== began[tag] && theirs[tag] !== mine(tag));
  if (clashes.length > 0)
    throw new Reworded(Object.fromEntries(clashes.map((tag) => [tag, theirs[tag] ?? ""])));
  const all = { ...stored.texts, ...Object.fromEntries(changed.map((tag) => [tag, mine(tag) ?? ""])) };
  return Object.fromEntries(Object.entries(all).filter(([tag, text]) => text && text !== standard[tag]));
}
