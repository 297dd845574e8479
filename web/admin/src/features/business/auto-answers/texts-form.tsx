/** One automatic answer's text in each language, while it is written. */
import { type FormEvent, useState } from "react";
import { Problem } from "../../../api/problem.ts";
import { Button } from "../../../ui/button.tsx";
import { DialogActions } from "../../../ui/dialog.tsx";
import { showFault } from "../../../ui/faults.ts";
import { TextArea, TextField } from "../../../ui/field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { type AutoAnswers, type Kind, LANGUAGES, useChange } from "./data.ts";
import styles from "./section.module.css";

const PHONE = "{phone} becomes your number for emergencies. Without one, its sentence is left out.";
const HELP: Readonly<Record<Kind, string>> = {
  closed: `{opens} becomes “tomorrow at 08:00”. ${PHONE}`,
  urgent: `The first sentence is left out if nobody could be alerted, so put advice after it. ${PHONE}`,
  late: PHONE,
};

interface Props {
  kind: Kind;
  answers: AutoAnswers;
  onClose: () => void;
}

export function TextsForm({ kind, answers, onClose }: Props) {
  const { standard = {}, texts: own } = answers[kind];
  const [typed, setTyped] = useState({ ...standard, ...own });
  const [minutes, setMinutes] = useState(String(answers.late_after_min));
  const change = useChange();

  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    // React hands it on to the page's form, although the dialog is drawn elsewhere.
    event.stopPropagation();
    const form = event.currentTarget;
    const trimmed = Object.entries(typed).map(([tag, text]) => [tag, text.trim()] as const);
    const texts = Object.fromEntries(trimmed.filter(([tag, text]) => text && text !== standard[tag]));
    const after = kind === "late" && { late_after_min: Number.parseInt(minutes, 10) || 0 };
    change.mutate((known) => ({ ...known, ...after, [kind]: { ...known[kind], texts } }), {
      onSuccess: onClose,
      onError: () => showFault(form),
    });
  };
  const refused: Problem["fields"] = Problem.is(change.error) ? change.error.fields : {};
  return (
    <form className={styles.form} onSubmit={submit} noValidate>
      {change.error && Object.keys(refused).length === 0 && (
        <Notice kind="bad">{change.error.message}</Notice>
      )}
      <p className={styles.note}>{HELP[kind]}</p>
      {kind === "late" && (
        <TextField
          label="After how many minutes"
          inputMode="numeric"
          value={minutes}
          error={refused.late_after_min}
          onChange={({ target }) => setMinutes(target.value)}
        />
      )}
      {Object.entries(LANGUAGES).map(([tag, name]) => (
        <TextArea
          key={tag}
          label={name}
          lang={tag}
          dir="auto"
          rows={3}
          value={typed[tag] ?? ""}
          error={refused[`${kind}/texts/${tag}`]}
          onChange={({ target }) => setTyped({ ...typed, [tag]: target.value })}
        />
      ))}
      <DialogActions>
        <Button look="quiet" onClick={() => setTyped({ ...standard })}>
          Standard text
        </Button>
        <Button onClick={onClose}>Cancel</Button>
        <Button look="primary" type="submit" busy={change.isPending}>
          {change.isPending ? "Saving…" : "Save"}
        </Button>
      </DialogActions>
    </form>
  );
}
