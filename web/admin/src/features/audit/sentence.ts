/** Keeps interpolated user text in separate segments, so right-to-left text can't reorder the sentence. */

export type Sentence = readonly { words: string; isFilledIn: boolean }[];

export function say(fixed: TemplateStringsArray, ...filled: readonly (string | Sentence)[]): Sentence {
  return fixed.flatMap((words, index) => {
    const next = filled[index] ?? [];
    const rest = typeof next === "string" ? [{ words: next, isFilledIn: true }] : next;
    return [{ words, isFilledIn: false }, ...rest];
  });
}

export const textOf = (sentence: Sentence) => sentence.map(({ words }) => words).join("");
