/** Edits an auto-reply's text in each language. */
import { type FormEvent, useState } from "react";
import { Problem } from "../../../api/problem.ts";
import { Button } from "../../../ui/button.tsx";
import { DialogActions } from "../../../ui/dialog.tsx";
import { showFault } from "../../../ui/faults.ts";
import { TextArea, TextField } from "../../../ui/field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { type AutoAnswers, LANGUAGES, useChange } from "./data.ts";
import type { Kind } from "./kinds.ts";
import { NoPhone } from "./no-phone.tsx";
import { Reworded, reworded, type Texts, textsOf } from "./rewording.ts";
import styles from "./section.module.css";

const PHONE = "{phone} inserts your emergency phone number.";
const HELP: Readonly<Record<Kind, string>> = {
  closed: `{opens} inserts your next opening time, such as “tomorrow at 8:00 AM.” ${PHONE}`,
  urgent: `The first sentence is skipped if no one could be notified, so put any advice after it. ${PHONE}`,
  late: PHONE,
  safety: `{emergency} inserts your country's emergency number, such as 911. ${PHONE}`,
};

interface Props {
  kind: Kind;
  answers: AutoAnswers;
  onClose: () => void;
}

export function TextsForm({ kind, answers, onClose }: Props) {
  const [began] = useState(answers);
  const [typed, setTyped] = useState(textsOf(began[kind]));
  // A teammate's conflicting edits. Once they've been shown, saving overwrites them.
  const [theirs, setTheirs] = useState<Texts>({});
  const [minutes, setMinutes] = useState(String(answers.late_after_min));
  const change = useChange();

  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    // React events bubble through portals, so this would also submit the page's form.
    event.stopPropagation();
    const form = event.currentTarget;
    const isMoved = minutes !== String(began.late_after_min);
    const after = isMoved && { late_after_min: Number.parseInt(minutes, 10) || 0 };
    const seen = { ...textsOf(began[kind]), ...theirs };
    change.mutate(
      (known) => ({
        ...known,
        ...after,
        [kind]: { ...known[kind], texts: reworded(known[kind], seen, typed) },
      }),
      {
        onSuccess: onClose,
        onError: (error) => {
          if (error instanceof Reworded) setTheirs({ ...theirs, ...error.theirs });
          showFault(form);
        },
      },
    );
  };
  const refused: Problem["fields"] = Problem.is(change.error) ? change.error.fields : {};
  return (
    <form className={styles.form} onSubmit={submit} noValidate>
      {change.error && Object.keys(refused).length === 0 && (
        <Notice kind="bad">{change.error.message}</Notice>
      )}
      <p className={styles.note}>{HELP[kind]}</p>
      <NoPhone inNewTab />
      {kind === "late" && (
        <TextField
          label="Send after (minutes)"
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
          error={
            refused[`${kind}/texts/${tag}`] ??
            (theirs[tag] &&
              `Someone else saved “\u2068${theirs[tag]}\u2069”. Save again to replace it, or cancel to keep it.`)
          }
          onChange={({ target }) => setTyped({ ...typed, [tag]: target.value })}
        />
      ))}
      <DialogActions>
        <Button look="quiet" onClick={() => setTyped({ ...began[kind].standard })}>
          Reset to default
        </Button>
        <Button onClick={onClose}>Cancel</Button>
        <Button look="primary" type="submit" busy={change.isPending}>
          {change.isPending ? "Saving…" : "Save"}
        </Button>
      </DialogActions>
    </form>
  );
}
