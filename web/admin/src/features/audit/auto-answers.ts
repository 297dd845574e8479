/** The server writes down the automatic answers as they are; what changed follows from the line before. */
import type { Action } from "./actions.ts";
import { namesIn, parts, type Teller } from "./differences.ts";
import { say } from "./sentence.ts";
import { fieldsOf, language, plain, quoted } from "./values.ts";

const TITLES = {
  closed: "While you are closed",
  urgent: "In an emergency",
  late: "When nobody has answered",
};

const STANDARD = { on: true, texts: {} };
/** Stands in for the line before where none was read. */
const AT_FIRST = { closed: STANDARD, urgent: STANDARD, late: STANDARD, late_after_min: 10 };

const texts =
  (title: string): Teller =>
  ({ from, to }) => {
    const [was, is] = [fieldsOf(from), fieldsOf(to)];
    return namesIn(was, is)
      .filter((tag) => was[tag] !== is[tag])
      .map(
        (tag) =>
          say`set the automatic answer “${title}” in ${language(tag)} to ${is[tag] ? quoted(is[tag]) : "the standard text"}`,
      );
  };

const answer = (title: string) =>
  parts({
    on: ({ to }) => [say`switched ${to ? "on" : "off"} the automatic answer “${title}”`],
    texts: texts(title),
  });

const changes = parts({
  closed: answer(TITLES.closed),
  urgent: answer(TITLES.urgent),
  late: answer(TITLES.late),
  late_after_min: ({ to }) => [
    say`set the automatic answer “${TITLES.late}” to come after ${plain(to)} minutes`,
  ],
});

export const autoAnswers: Action = ({ detail, earlier }) => {
  const told = changes({ from: earlier ?? AT_FIRST, to: detail });
  return told.length > 0 ? told : [say`saved the automatic answers`];
};
