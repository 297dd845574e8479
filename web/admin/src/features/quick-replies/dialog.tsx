/** Dialog for adding or editing a quick reply. */
import { type FormEvent, type MouseEvent, useState } from "react";
import { flushSync } from "react-dom";
import { Problem } from "../../api/problem.ts";
import type { QuickReply } from "../../api/types.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { TextArea, TextField } from "../../ui/field.tsx";
import { focusFirstInvalid } from "../../ui/focus-invalid.ts";
import { locale } from "../../ui/locale.ts";
import { Notice } from "../../ui/notice.tsx";
import { BODY_CHARS_MAX, countChars, TITLE_CHARS_MAX, upsertReply, validateReply } from "./changes.ts";
import { useUpdateQuickReplies } from "./mutations.ts";
import styles from "./page.module.css";

/** Replaced with the customer's first name when the reply is used. */
const NAME_PLACEHOLDER = "{name}";

interface FormProps {
  /** Null when adding a reply. */
  reply: QuickReply | null;
  onClose: () => void;
  onAdded: (id: string) => void;
  /** Receives the previous version, for undo. */
  onEdited: (before: QuickReply) => void;
}

/** Closing the dialog discards its input. */
export function ReplyDialog({ open, ...rest }: FormProps & { open: boolean }) {
  return (
    <Dialog
      open={open}
      onOpenChange={(next) => !next && rest.onClose()}
      title={rest.reply ? "Edit quick reply" : "Add quick reply"}
    >
      <ReplyForm {...rest} />
    </Dialog>
  );
}

function ReplyForm({ reply, onClose, onAdded, onEdited }: FormProps) {
  const [id] = useState(() => reply?.id ?? crypto.randomUUID());
  const [title, setTitle] = useState(reply?.title ?? "");
  const [body, setBody] = useState(reply?.body ?? "");
  const [submitted, setSubmitted] = useState(false);
  const change = useUpdateQuickReplies();

  const errors = validateReply({ title, body });
  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    setSubmitted(true);
    const form = event.currentTarget;
    if (Object.keys(errors).length > 0) return focusFirstInvalid(form);
    const onSuccess = () => {
      onClose();
      if (reply) onEdited(reply);
      else onAdded(id);
    };
    change.mutate(upsertReply({ id, title: title.trim(), body: body.trim() }), {
      onSuccess,
      onError: () => focusFirstInvalid(form),
    });
  };
  const insertName = ({ currentTarget }: MouseEvent<HTMLButtonElement>) => {
    const field = currentTarget.form?.elements.namedItem("body");
    if (!(field instanceof HTMLTextAreaElement)) return;
    const { selectionStart: from, selectionEnd: to } = field;
    flushSync(() => setBody(body.slice(0, from) + NAME_PLACEHOLDER + body.slice(to)));
    field.focus();
    field.setSelectionRange(from + NAME_PLACEHOLDER.length, from + NAME_PLACEHOLDER.length);
  };
  const serverErrors = Problem.is(change.error) ? getFieldErrors(change.error) : {};
  const isFormError = change.error && !serverErrors.title && !serverErrors.body;
  return (
    <form className={styles.form} onSubmit={submit} noValidate>
      {isFormError && <Notice kind="bad">{change.error.message}</Notice>}
      <TextField
        label="Title"
        hint={`Only your team sees this. ${countChars(title)} of ${TITLE_CHARS_MAX} characters.`}
        placeholder="On my way"
        required
        value={title}
        error={
          (submitted || countChars(title) > TITLE_CHARS_MAX ? errors.title : undefined) ?? serverErrors.title
        }
        onChange={({ target }) => setTitle(target.value)}
      />
      <TextArea
        label="Message"
        name="body"
        hint={`${countChars(body).toLocaleString(locale())} of ${BODY_CHARS_MAX.toLocaleString(locale())} characters.`}
        placeholder="We're on our way and should be there in about 30 minutes."
        rows={5}
        required
        value={body}
        error={
          (submitted || countChars(body) > BODY_CHARS_MAX ? errors.body : undefined) ?? serverErrors.body
        }
        onChange={({ target }) => setBody(target.value)}
      />
      <div className={`${styles.name} flush`}>
        <small>
          {NAME_PLACEHOLDER} inserts the customer's first name. If it's unknown, the name and its comma are
          skipped.
        </small>
        <Button variant="quiet" onClick={insertName}>
          Insert {NAME_PLACEHOLDER}
        </Button>
      </div>
      <DialogActions>
        <Button onClick={onClose}>Cancel</Button>
        <Button variant="primary" type="submit" busy={change.isPending}>
          {change.isPending ? "Saving…" : reply ? "Save" : "Add"}
        </Button>
      </DialogActions>
    </form>
  );
}

/** Strips the list prefix from API field paths such as `replies/3/title`. */
function getFieldErrors({ fields }: Problem): { title?: string; body?: string } {
  return Object.fromEntries(
    Object.entries(fields).map(([name, message]) => [name.split("/").at(-1), message]),
  );
}
