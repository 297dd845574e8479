/** The "Ratings and transcripts" tab of the Chat widget page. */
import { useMutation, useSuspenseQuery } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { queryClient } from "../../app/query-client.ts";
import { OperatorDetails } from "../../ui/disclosure.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateEmail } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { Section } from "../../ui/section.tsx";
import { Switch } from "../../ui/switch.tsx";
import { toastSaved } from "../../ui/toast.tsx";
import { FailedEmails } from "./failed-emails.tsx";
import styles from "./page.module.css";
import { type PostChatSettings, postChatQuery } from "./post-chat.ts";

const LABELS = {
  ask_rating: "Ask customers to rate chats",
  review_url: "Review link",
  customer_transcripts: "Let customers request a transcript",
  copies_to: "Email closed chats to",
};

type FieldName = keyof typeof LABELS;
type Changes = Partial<Pick<PostChatSettings, FieldName>>;

const FIELD_NAMES = Object.keys(LABELS) as readonly FieldName[];

/** Applies changes to the latest stored settings, preserving teammates' other edits. */
async function saveChanges(changes: Changes): Promise<{ after: PostChatSettings; undo: Changes }> {
  const before = await unwrap<PostChatSettings>(api.GET("/api/v1/after-chat"));
  const after = await unwrap<PostChatSettings>(
    api.PUT("/api/v1/after-chat", { body: { ...before, ...changes } }),
  );
  const undo = FIELD_NAMES.filter((name) => name in changes).map((name) => [name, before[name] ?? null]);
  return { after, undo: Object.fromEntries(undo) as Changes };
}

export function RatingsTab() {
  const { data: stored } = useSuspenseQuery({ ...postChatQuery, staleTime: 0 });
  const [changes, setChanges] = useState<Changes>({});
  const save = useMutation({ mutationFn: saveChanges });
  const send = (sent: Changes): void => {
    setChanges(sent);
    save.mutate(sent, {
      onSuccess: ({ after, undo }) => {
        queryClient.setQueryData(postChatQuery.queryKey, after);
        // Keep edits made while the save was in flight.
        setChanges((current) => (current === sent ? {} : current));
        toastSaved(() => send(undo));
      },
    });
  };
  const change = (next: Changes) => {
    if (save.error) save.reset();
    setChanges(next);
  };
  const draft = { ...stored, ...changes };
  const changed = FIELD_NAMES.filter((name) => (draft[name] || null) !== (stored[name] || null));
  const { form, errorOf, formError } = useForm(
    {
      review_url: undefined,
      copies_to: draft.copies_to?.trim() ? validateEmail(draft.copies_to) : undefined,
    },
    save.error,
    () => changed.length > 0 && send(changes),
  );
  const isConflict = Problem.is(save.error, "settings_changed");
  const errorMessage = isConflict ? "Someone else saved at the same time. Try again." : formError;

  return (
    <form className={styles.form} {...form}>
      <Section title="Ratings and transcripts" anchor="after-chat">
        <div className={styles.stack}>
          <Switch
            label={LABELS.ask_rating}
            hint="When you close a chat you've replied to, we'll ask once for a thumbs up or down and an optional comment."
            checked={draft.ask_rating}
            onChange={(ask_rating) => change({ ...changes, ask_rating })}
          />
          <TextField
            label={LABELS.review_url}
            hint="Your page on Google or another review site. Shown after both positive and negative ratings, as Google requires."
            inputMode="url"
            autoComplete="off"
            value={draft.review_url ?? ""}
            error={errorOf("review_url")}
            onChange={({ target }) => change({ ...changes, review_url: target.value })}
          />
          {!stored.has_mail && <EmailSetupNotice />}
          <Switch
            label={LABELS.customer_transcripts}
            hint="After you reply, customers can email themselves a copy from the widget."
            checked={draft.customer_transcripts}
            disabled={!stored.has_mail && !stored.customer_transcripts}
            onChange={(customer_transcripts) => change({ ...changes, customer_transcripts })}
          />
          <TextField
            label={LABELS.copies_to}
            hint="Send every transcript to your office or CRM. Notes and attachments aren't included."
            inputMode="email"
            autoComplete="off"
            disabled={!stored.has_mail && !stored.copies_to}
            value={draft.copies_to ?? ""}
            error={errorOf("copies_to")}
            onChange={({ target }) => change({ ...changes, copies_to: target.value })}
          />
          <FailedEmails />
        </div>
      </Section>

      <SaveBar
        changed={changed.map((name) => LABELS[name])}
        validationError={errorOf("review_url") ?? errorOf("copies_to")}
        saving={save.isPending}
        onDiscard={() => change({})}
        saveError={errorMessage && <Notice kind="bad">{errorMessage}</Notice>}
      />
    </form>
  );
}

function EmailSetupNotice() {
  return (
    <div>
      <Notice>To send transcripts, ask your server administrator to set up email.</Notice>
      <OperatorDetails>
        Set MAIL_URL and MAIL_FROM, then restart. If you run three services, set them for admin-api too. See
        docs/email-setup.md.
      </OperatorDetails>
    </div>
  );
}
