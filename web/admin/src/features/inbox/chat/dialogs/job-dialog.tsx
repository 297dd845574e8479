/** Edits a chat's job details. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { useMe } from "../../../../app/session.ts";
import { Dialog, FormActions } from "../../../../ui/dialog.tsx";
import { TextArea } from "../../../../ui/field.tsx";
import { useForm } from "../../../../ui/form.ts";
import { Notice } from "../../../../ui/notice.tsx";
import styles from "../details/customer-details.module.css";
import type { ChatDialogProps } from "./lazy-dialogs.tsx";

const CHARS_MAX = 1_000;
const CHARS_IN_TEXT = 200;

export function JobDialog({ conversation, actions, onClose }: ChatDialogProps) {
  const me = useMe();
  const draft = useJobDraft(conversation);
  const { mutate, error, isPending } = useMutation({
    mutationFn: (details: string) => actions.editJobDetails(conversation, details),
    onSuccess: onClose,
  });
  const save = () => (draft.edited === undefined ? onClose() : mutate(draft.edited));
  const { form, formError } = useForm({ details: draft.error }, error, save);

  const others = conversation.job_assignees?.filter(({ id }) => id !== me.id) ?? [];
  const names = new Intl.ListFormat("en-US").format(others.map(({ name }) => name));
  const audience = names ? `Changes are texted to ${names}.` : "No one is texted until you assign the chat.";
  return (
    <Dialog open onClose={onClose} title="Edit job details">
      <form className={styles.form} {...form}>
        {formError && <Notice kind="bad">{formError}</Notice>}
        <JobDetailsField draft={draft} audience={audience} />
        <FormActions submitLabel={isPending ? "Saving…" : "Save"} busy={isPending} onCancel={onClose} />
      </form>
    </Dialog>
  );
}

/** `edited` is unset until the user types, so that a teammate's change shows up, and isn't overwritten. */
export function useJobDraft({ job_details: saved = "" }: Conversation) {
  const [draft, setDraft] = useState<{ text: string; basedOn: string }>();
  const text = draft?.text ?? saved;
  const isOutdated = draft !== undefined && saved !== draft.basedOn && saved !== text.trim();

  return {
    text,
    edited: draft?.text,
    edit: (text: string) => setDraft({ text, basedOn: draft?.basedOn ?? saved }),
    error: [...text.trim()].length > CHARS_MAX ? "Use 1,000 characters or fewer." : undefined,
    /** What a teammate saved while the user was typing. */
    conflicting: isOutdated ? saved || "(empty)" : undefined,
  };
}

interface FieldProps {
  draft: ReturnType<typeof useJobDraft>;
  /** A sentence about who is texted. */
  audience: string;
}

export function JobDetailsField({ draft, audience }: FieldProps) {
  const isLong = [...draft.text].length > CHARS_IN_TEXT;
  const lengthHint = isLong
    ? ` A text has the first ${CHARS_IN_TEXT} characters, and a link to the rest.`
    : "";
  return (
    <>
      <TextArea
        label="Job details"
        hint={`${audience} Customers never see them.${lengthHint}`}
        placeholder="Address first, then when, and how to get in"
        rows={3}
        dir="auto"
        value={draft.text}
        error={draft.error}
        onChange={({ target }) => draft.edit(target.value)}
      />
      {draft.conflicting && (
        <Notice kind="bad">
          <p>A teammate just changed the details. Saving yours replaces these:</p>
          <p className={styles.job} dir="auto">
            {draft.conflicting}
          </p>
        </Notice>
      )}
    </>
  );
}
