/** Word-prefix matching that ignores case and accents. */

/** Maps characters one-to-one, so offsets still apply to the original text. */
const plain = (text: string) =>
  text.replace(/[A-Z\u00c0-\u1fff]/g, (letter) => letter.toLowerCase().normalize("NFD").charAt(0));

/** Returns `[before, match, after]`, or `null` if there's no match. */
export function split(text: string, typed: string): [string, string, string] | null {
  const at = ` ${plain(text).replace(/[-“(]/g, " ")}`.indexOf(` ${plain(typed).replaceAll("-", " ")}`);
  if (at < 0) return null;
  return [text.slice(0, at), text.slice(at, at + typed.length), text.slice(at + typed.length)];
}

/** Whether every query word is a prefix of a word in the text, in any order. */
export function matches(text: string, typed: string): boolean {
  return typed.split(/\s+/).every((word) => split(text, word));
}
