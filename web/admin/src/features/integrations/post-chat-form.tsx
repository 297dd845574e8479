/** The "Ratings and transcripts" tab of the Chat widget page. */

import { useSuspenseQuery } from "@tanstack/react-query";
import { api, unwrap } from "../../api/client.ts";
import type { SettingsModel } from "../../settings/save.ts";
import { useVersionedSettings } from "../../settings/use-versioned-settings.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateEmail } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { Section } from "../../ui/section.tsx";
import { Switch } from "../../ui/switch.tsx";
import { ConnectLink } from "../connections/connect-link.tsx";
import { FailedTranscripts } from "./failed-transcripts.tsx";
import styles from "./page.module.css";
import { type PostChatSettings, postChatQuery } from "./post-chat-query.ts";

const LABELS = {
  ask_rating: "Ask customers to rate chats",
  review_url: "Review link",
  customer_transcripts: "Let customers request a transcript",
  copies_to: "Email closed chats to",
};

const postChatModel: SettingsModel<PostChatSettings, Pick<PostChatSettings, keyof typeof LABELS>> = {
  resource: {
    query: postChatQuery,
    put: (body) => unwrap<PostChatSettings>(api.PUT("/api/v1/after-chat", { body })),
  },
  read: (stored) => stored,
  write: (stored, change) => ({ ...stored, ...change }),
  labels: LABELS,
};

export function RatingsTab() {
  const { data: stored } = useSuspenseQuery({ ...postChatQuery, staleTime: 0 });
  const {
    value: draft,
    changed,
    set,
    discard,
    save,
    isSaving,
    error,
    dialog,
  } = useVersionedSettings(postChatModel, stored);

  const { form, errorOf, formError } = useForm(
    {
      review_url: undefined,
      copies_to: draft.copies_to?.trim() ? validateEmail(draft.copies_to) : undefined,
    },
    error,
    () => changed.length > 0 && save(),
  );

  return (
    <form className={`fill ${styles.form}`} {...form}>
      <Section title="Ratings and transcripts" anchor="after-chat">
        <div className="stack">
          <Switch
            label={LABELS.ask_rating}
            hint="When you close a chat you've replied to, the chat widget asks once for a thumbs up or down and an optional comment."
            checked={draft.ask_rating}
            onChange={(ask_rating) => set({ ask_rating })}
          />
          <TextField
            label={LABELS.review_url}
            hint="Your page on Google or another review site. Adds “Ask for a review” to each chat's menu. It's also shown after any rating, good or bad, as Google requires."
            inputMode="url"
            autoComplete="off"
            value={draft.review_url ?? ""}
            error={errorOf("review_url")}
            onChange={({ target }) => set({ review_url: target.value || null })}
          />
          {!stored.has_mail && <EmailSetupNotice />}
          <Switch
            label={LABELS.customer_transcripts}
            hint="After you reply, customers can email themselves a copy from the widget."
            checked={draft.customer_transcripts}
            disabled={!stored.has_mail && !stored.customer_transcripts}
            onChange={(customer_transcripts) => set({ customer_transcripts })}
          />
          <TextField
            label={LABELS.copies_to}
            hint="Send every transcript to your office or CRM. Notes and attachments aren't included."
            inputMode="email"
            autoComplete="off"
            disabled={!stored.has_mail && !stored.copies_to}
            value={draft.copies_to ?? ""}
            error={errorOf("copies_to")}
            onChange={({ target }) => set({ copies_to: target.value || null })}
          />
          <FailedTranscripts />
        </div>
      </Section>

      <SaveBar
        changed={changed.map((name) => LABELS[name])}
        validationError={errorOf("review_url") ?? errorOf("copies_to")}
        saving={isSaving}
        onDiscard={discard}
        saveError={formError && <Notice kind="bad">{formError}</Notice>}
      />
      {dialog}
    </form>
  );
}

function EmailSetupNotice() {
  return (
    <Notice>
      <p>
        Transcripts are sent by email. <ConnectLink account="email" />
      </p>
    </Notice>
  );
}
