/** The server logs a snapshot of the auto-replies, so changes are derived from the previous entry. */
import { TITLES } from "../business/auto-answers/kinds.ts";
import { counted } from "../notifications/words.ts";
import type { Action } from "./actions.ts";
import { namesIn, parts, type Teller } from "./differences.ts";
import { say } from "./sentence.ts";
import { fieldsOf, language, quoted } from "./values.ts";

const STANDARD = { on: true, texts: {} };
/** The baseline when no previous entry is loaded. */
const AT_FIRST = { closed: STANDARD, urgent: STANDARD, late: STANDARD, safety: STANDARD, late_after_min: 10 };

const texts =
  (title: string): Teller =>
  ({ from, to }) => {
    const [was, is] = [fieldsOf(from), fieldsOf(to)];
    return namesIn(was, is)
      .filter((tag) => was[tag] !== is[tag])
      .map(
        (tag) =>
          say`set the auto-reply “${title}” in ${language(tag)} to ${is[tag] ? quoted(is[tag]) : "the default message"}`,
      );
  };

const answer = (title: string) =>
  parts({
    on: ({ to }) => [say`turned ${to ? "on" : "off"} the auto-reply “${title}”`],
    texts: texts(title),
  });

const changes = parts({
  closed: answer(TITLES.closed),
  urgent: answer(TITLES.urgent),
  late: answer(TITLES.late),
  safety: answer(TITLES.safety),
  late_after_min: ({ to }) => [
    say`set the auto-reply “${TITLES.late}” to send after ${counted(Number(to), "minute")}`,
  ],
});

export const autoAnswers: Action = ({ detail, earlier }) => {
  const told = changes({ from: { ...AT_FIRST, ...earlier }, to: { ...AT_FIRST, ...detail } });
  return told.length > 0 ? told : [say`saved auto-replies`];
};
