/** Keeps interpolated user text in separate segments, so right-to-left text can't reorder the sentence. */

export type Sentence = readonly { text: string; isInterpolated: boolean }[];

export function phrase(literals: TemplateStringsArray, ...values: readonly (string | Sentence)[]): Sentence {
  return literals.flatMap((text, index) => {
    const next = values[index] ?? [];
    const rest = typeof next === "string" ? [{ text: next, isInterpolated: true }] : next;
    return [{ text, isInterpolated: false }, ...rest];
  });
}

export const toPlainText = (sentence: Sentence) => sentence.map(({ text }) => text).join("");
