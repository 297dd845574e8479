/** Dialog for adding or editing a quick reply. */

import { Problem } from "@deskbell/core/api/problem.ts";
import type { QuickReplies, QuickReply } from "@deskbell/core/api/types.ts";
import { locale } from "@deskbell/core/time/locale.ts";
import { type FormEvent, type MouseEvent, useState } from "react";
import { flushSync } from "react-dom";
import { type Undo, useVersionedSettings } from "../../settings/use-versioned-settings.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog, FormActions } from "../../ui/dialog.tsx";
import { TextArea, TextField } from "../../ui/field.tsx";
import { focusFirstInvalid } from "../../ui/focus-invalid.ts";
import { Notice } from "../../ui/notice.tsx";
import { toastSaved } from "../../ui/toast.tsx";
import { BODY_CHARS_MAX, countChars, TITLE_CHARS_MAX, validateReply } from "./list-edits.ts";
import { replyModel } from "./mutations.ts";
import styles from "./page.module.css";

/** Replaced with the customer's first name when the reply is used. */
const NAME_PLACEHOLDER = "{name}";

interface FormProps {
  stored: QuickReplies;
  /** Null when adding a reply. */
  reply: QuickReply | null;
  onClose: () => void;
  onAdded: (id: string) => void;
}

/** Closing the dialog discards its input. */
export function ReplyDialog({ open, ...rest }: FormProps & { open: boolean }) {
  return (
    <Dialog open={open} onClose={rest.onClose} title={rest.reply ? "Edit quick reply" : "Add quick reply"}>
      <ReplyForm {...rest} />
    </Dialog>
  );
}

function ReplyForm({ stored, reply, onClose, onAdded }: FormProps) {
  const [initial] = useState(() => reply ?? { id: crypto.randomUUID(), title: "", body: "" });
  const [submitted, setSubmitted] = useState(false);
  const { value, set, save, isSaving, error, dialog } = useVersionedSettings(replyModel(initial), stored);
  const { title, body } = value;

  const errors = validateReply({ title, body });
  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    setSubmitted(true);
    const form = event.currentTarget;
    if (Object.keys(errors).length > 0) {
      return focusFirstInvalid(form);
    }

    const onSaved = (undo?: Undo) => {
      onClose();
      if (!reply) {
        onAdded(initial.id);
      } else if (undo) {
        toastSaved(() => undo());
      }
    };
    save({ onSaved, onError: () => focusFirstInvalid(form) });
  };

  const insertName = ({ currentTarget }: MouseEvent<HTMLButtonElement>) => {
    const field = currentTarget.form?.elements.namedItem("body");
    if (!(field instanceof HTMLTextAreaElement)) {
      return;
    }

    const { selectionStart: from, selectionEnd: to } = field;
    flushSync(() => set({ body: body.slice(0, from) + NAME_PLACEHOLDER + body.slice(to) }));
    field.focus();
    field.setSelectionRange(from + NAME_PLACEHOLDER.length, from + NAME_PLACEHOLDER.length);
  };

  const serverErrors = Problem.is(error) ? getFieldErrors(error) : {};
  const isFormError = error && !serverErrors.title && !serverErrors.body;
  const showsTitleError = submitted || countChars(title) > TITLE_CHARS_MAX;
  const showsBodyError = submitted || countChars(body) > BODY_CHARS_MAX;
  const unknownPlaceholder = body.match(/\{+[^{}\n]*\}+/g)?.find((found) => found !== NAME_PLACEHOLDER);
  const saveLabel = reply ? "Save" : "Add";

  return (
    <form className={styles.form} onSubmit={submit} noValidate>
      {isFormError && <Notice kind="bad">{error.message}</Notice>}
      <TextField
        label="Title"
        hint={`Only your team sees this. ${countChars(title)} of ${TITLE_CHARS_MAX} characters.`}
        placeholder="On my way"
        required
        value={title}
        error={(showsTitleError ? errors.title : undefined) ?? serverErrors.title}
        onChange={({ target }) => set({ title: target.value })}
      />
      <TextArea
        label="Message"
        name="body"
        hint={`${countChars(body).toLocaleString(locale())} of ${BODY_CHARS_MAX.toLocaleString(locale())} characters.`}
        placeholder="We're on our way and should be there in about 30 minutes."
        rows={5}
        required
        value={body}
        error={(showsBodyError ? errors.body : undefined) ?? serverErrors.body}
        onChange={({ target }) => set({ body: target.value })}
      />
      {unknownPlaceholder && (
        <Notice kind="warning">
          Customers will see <bdi>{unknownPlaceholder}</bdi> exactly as typed. The only placeholder is{" "}
          {NAME_PLACEHOLDER}.
        </Notice>
      )}
      <div className={`${styles.name} flush`}>
        <small>
          {NAME_PLACEHOLDER} inserts the customer's first name. If it's unknown, the name and its comma are
          skipped.
        </small>
        <Button variant="quiet" onClick={insertName}>
          Insert {NAME_PLACEHOLDER}
        </Button>
      </div>
      <FormActions submitLabel={isSaving ? "Saving…" : saveLabel} busy={isSaving} onCancel={onClose} />
      {dialog}
    </form>
  );
}

/** Strips the list prefix from API field paths such as `replies/3/title`. */
function getFieldErrors({ fields }: Problem): { title?: string; body?: string } {
  return Object.fromEntries(
    Object.entries(fields).map(([name, message]) => [name.split("/").at(-1), message]),
  );
}
