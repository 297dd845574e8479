/** Edits an auto-reply's text in each language. */
import { type FormEvent, useState } from "react";
import { Problem } from "../../api/problem.ts";
import { Button } from "../../ui/button.tsx";
import { DialogActions } from "../../ui/dialog.tsx";
import { TextArea, TextField } from "../../ui/field.tsx";
import { focusFirstInvalid } from "../../ui/focus-invalid.ts";
import { Notice } from "../../ui/notice.tsx";
import type { AutoReplyKind } from "./kinds.ts";
import { EditConflictError, effectiveTexts, mergeEdits, type Texts } from "./merge-edits.ts";
import { MissingPhoneNotice } from "./missing-phone-notice.tsx";
import { type AutoReplies, LANGUAGES, useUpdateAutoReplies } from "./queries.ts";
import styles from "./section.module.css";

const PHONE_HELP = "{phone} inserts your emergency phone number.";
const HELP: Readonly<Record<AutoReplyKind, string>> = {
  closed: `{opens} inserts your next opening time, such as “tomorrow at 8:00 AM.” ${PHONE_HELP}`,
  urgent: `The first sentence is skipped if no one could be notified, so put any advice after it. ${PHONE_HELP}`,
  late: PHONE_HELP,
  safety: `{emergency} inserts your country's emergency number, such as 911. ${PHONE_HELP}`,
};

interface Props {
  kind: AutoReplyKind;
  replies: AutoReplies;
  onClose: () => void;
}

export function AutoReplyForm({ kind, replies, onClose }: Props) {
  const [initial] = useState(replies);
  const [draft, setDraft] = useState(effectiveTexts(initial[kind]));
  // A teammate's conflicting edits. Once they've been shown, saving overwrites them.
  const [theirs, setTheirs] = useState<Texts>({});
  const [minutes, setMinutes] = useState(String(replies.late_after_min));
  const update = useUpdateAutoReplies();

  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    // React events bubble through portals, so this would also submit the page's form.
    event.stopPropagation();
    const form = event.currentTarget;
    const isDelayChanged = minutes !== String(initial.late_after_min);
    const delay = isDelayChanged && { late_after_min: Number.parseInt(minutes, 10) || 0 };
    const base = { ...effectiveTexts(initial[kind]), ...theirs };
    update.mutate(
      (current) => ({
        ...current,
        ...delay,
        [kind]: { ...current[kind], texts: mergeEdits(current[kind], base, draft) },
      }),
      {
        onSuccess: onClose,
        onError: (error) => {
          if (error instanceof EditConflictError) setTheirs({ ...theirs, ...error.theirs });
          focusFirstInvalid(form);
        },
      },
    );
  };
  const fieldErrors: Problem["fields"] = Problem.is(update.error) ? update.error.fields : {};
  return (
    <form className={styles.form} onSubmit={submit} noValidate>
      {update.error && Object.keys(fieldErrors).length === 0 && (
        <Notice kind="bad">{update.error.message}</Notice>
      )}
      <p className={styles.note}>{HELP[kind]}</p>
      <MissingPhoneNotice inNewTab />
      {kind === "late" && (
        <TextField
          label="Send after (minutes)"
          inputMode="numeric"
          value={minutes}
          error={fieldErrors.late_after_min}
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
          value={draft[tag] ?? ""}
          error={
            fieldErrors[`${kind}/texts/${tag}`] ??
            (theirs[tag] &&
              `Someone else saved “\u2068${theirs[tag]}\u2069”. Save again to replace it, or cancel to keep it.`)
          }
          onChange={({ target }) => setDraft({ ...draft, [tag]: target.value })}
        />
      ))}
      <DialogActions>
        <Button variant="quiet" onClick={() => setDraft({ ...initial[kind].standard })}>
          Reset to default
        </Button>
        <Button onClick={onClose}>Cancel</Button>
        <Button variant="primary" type="submit" busy={update.isPending}>
          {update.isPending ? "Saving…" : "Save"}
        </Button>
      </DialogActions>
    </form>
  );
}
