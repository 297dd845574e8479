/** Word-prefix matching that ignores case and accents. */

/** Maps characters one-to-one, so offsets still apply to the original text. */
const normalize = (text: string) =>
  text.replace(/[A-Z\u00c0-\u1fff]/g, (letter) => letter.toLowerCase().normalize("NFD").charAt(0));

/** Returns `[before, match, after]`, or `null` if there's no match. */
export function splitAtMatch(text: string, query: string): [string, string, string] | null {
  const at = ` ${normalize(text).replace(/[-“(]/g, " ")}`.indexOf(
    ` ${normalize(query).replaceAll("-", " ")}`,
  );
  if (at < 0) {
    return null;
  }
  return [text.slice(0, at), text.slice(at, at + query.length), text.slice(at + query.length)];
}

/** Whether every query word is a prefix of a word in the text, in any order. */
export function matchesQuery(text: string, query: string): boolean {
  return query.split(/\s+/).every((word) => splitAtMatch(text, word));
}
