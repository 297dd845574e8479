/** Fake auto-reply endpoints. Placeholders aren't filled in. */
import type { Schemas } from "@deskbell/api-client/admin";
import type { Desk } from "./desk.ts";
import { ok, problem, route } from "./route.ts";

type Answers = Required<Schemas["AutoAnswers"]>;

const STORED = new WeakMap<Desk, Answers>();

const standard = (en: string) => ({ on: true, texts: {}, standard: { en } });
const read = (one: Answers["late"]) => ({ ...one, reads_now: { ...one.standard, ...one.texts } });

export function autoAnswersOf(desk: Desk): Answers {
  const { closed, urgent, late, safety, ...rest } = STORED.get(desk) ?? {
    version: 0,
    closed: standard("Your message is here and will be answered in the morning."),
    urgent: standard("We are being texted now, day or night."),
    late: standard("Nobody could answer yet, sorry."),
    safety: standard("Get everyone outside now."),
    late_after_min: 10,
  };
  return { ...rest, closed: read(closed), urgent: read(urgent), late: read(late), safety: read(safety) };
}

export const AUTO_ANSWERS = [
  route("GET", "/auto-answers", ({ desk }) => ok(autoAnswersOf(desk))),
  route("PUT", "/auto-answers", ({ desk, body }) => {
    const answers = body as Answers;
    if (answers.version !== autoAnswersOf(desk).version)
      return problem(409, "auto_answers_changed", "somebody has changed the automatic answers meanwhile");
    if (answers.urgent.texts.en?.includes("{name}"))
      return problem(
        422,
        "invalid_body",
        "can fill in only {phone}: write the rest without curly brackets",
        "/urgent/texts/en",
      );
    STORED.set(desk, { ...answers, version: answers.version + 1 });
    return ok(autoAnswersOf(desk));
  }),
];
