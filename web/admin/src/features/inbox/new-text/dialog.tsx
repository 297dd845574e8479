/** Texts a phone number, then opens its chat. */

import type { Schemas } from "@deskbell/api-client/admin";
import { toSentence } from "@deskbell/core/api/problem.ts";
import { interpolateName } from "@deskbell/core/conversations/customer-name.ts";
import { formatTime } from "@deskbell/core/time/format.ts";
import { useMutation, useQuery } from "@tanstack/react-query";
import { Link, useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { api, unwrap } from "../../../api/client.ts";
import { quickRepliesQuery } from "../../../conversations/queries.ts";
import { newId } from "../../../live/browser-ports.ts";
import { Button } from "../../../ui/button.tsx";
import { clearError } from "../../../ui/clear-error.ts";
import { Dialog, FormActions } from "../../../ui/dialog.tsx";
import { TextArea, TextField } from "../../../ui/field.tsx";
import { useForm, validateRequired } from "../../../ui/form.ts";
import { Notice } from "../../../ui/notice.tsx";
import { settingsQuery } from "../../notifications/queries.ts";
import { ConsentCheckbox } from "../consent-checkbox.tsx";
import styles from "./dialog.module.css";
import { PolicyLinksStep } from "./policy-links-step.tsx";
import { useTextPreview } from "./use-text-preview.ts";

const TEXT_CHARS_MAX = 400;

export default function NewTextDialog({ onClose }: { onClose: () => void }) {
  const settings = useQuery(settingsQuery).data;
  const texts = settings?.customer_texts;
  const lacksLinks = settings?.needs_text_terms && texts?.enabled && !(texts.terms_url && texts.privacy_url);
  return (
    <Dialog open onClose={onClose} title="New text">
      {lacksLinks ? <PolicyLinksStep onCancel={onClose} /> : <TextForm onClose={onClose} />}
    </Dialog>
  );
}

function TextForm({ onClose }: { onClose: () => void }) {
  const navigate = useNavigate();
  const [text, setText] = useState(() => ({
    client_message_id: newId(),
    phone: "",
    name: "",
    body: "",
    sms_consent: false,
  }));
  const [isTyping, setTyping] = useState(true);
  const preview = useTextPreview(text.phone);

  const { mutate, error, isPending, reset } = useMutation({
    mutationFn: () => unwrap(api.POST("/api/v1/conversations", { body: text })),
    onSuccess: async ({ conversation: { id } }) => {
      await navigate({ to: "/inbox/$id", params: { id } });
      onClose();
    },
  });

  // A retry keeps its ID, so it can't be sent twice.
  const edit = (change: Partial<typeof text>) => {
    const needsNewId = change.phone || change.body;
    setText({ ...text, ...change, ...(needsNewId && { client_message_id: newId() }) });
    clearError({ error, reset });
  };

  const refusal = preview?.why ? toSentence(preview.why) : undefined;
  const errors = {
    phone: validateRequired(text.phone, "Enter a mobile number."),
    body: validateRequired(text.body, "Enter a message."),
    sms_consent: preview?.needs_consent && !refusal && !text.sms_consent ? "Required" : undefined,
  };
  const { form, errorOf, formError } = useForm(errors, error, () => isPending || mutate());
  /** The text joins this chat, so a name that was typed earlier no longer applies. */
  const chatName = preview?.conversation_id ? preview.name : undefined;
  const isNumberUnfinished = isTyping && preview?.reason === "no_number";

  return (
    <form className="stack" {...form} autoComplete="off">
      <TextField
        label="Mobile number"
        type="tel"
        autoFocus
        maxLength={64}
        value={text.phone}
        error={errorOf("phone") ?? (isNumberUnfinished ? undefined : refusal)}
        onFocus={() => setTyping(true)}
        onBlur={() => setTyping(false)}
        onChange={({ target }) => edit({ phone: target.value })}
      />
      {preview && <NumberStatus preview={preview} onLeave={onClose} />}
      {!chatName && (
        <TextField
          label="Name (optional)"
          maxLength={100}
          placeholder={preview?.name ?? ""}
          value={text.name}
          onChange={({ target }) => edit({ name: target.value })}
        />
      )}
      <TextArea
        label="Message"
        rows={3}
        dir="auto"
        value={text.body}
        error={errorOf("body")}
        hint={
          [...text.body].length > TEXT_CHARS_MAX &&
          `Texts include only the first ${TEXT_CHARS_MAX} characters, with a link to the rest.`
        }
        onChange={({ target }) => edit({ body: target.value })}
      />
      <QuickReplies
        insert={(reply) =>
          edit({
            body: `${text.body} ${interpolateName(reply, chatName || text.name || preview?.name)}`.trim(),
          })
        }
      />
      {errorOf("sms_consent") && <Notice kind="bad">Confirm that the customer agreed to get texts.</Notice>}
      {(preview?.needs_consent !== false || errorOf("sms_consent")) && (
        <ConsentCheckbox checked={text.sms_consent} onChange={(sms_consent) => edit({ sms_consent })} />
      )}
      {formError && formError !== refusal && <Notice kind="bad">{formError}</Notice>}
      <FormActions submitLabel={isPending ? "Sending…" : "Send"} busy={isPending} onCancel={onClose} />
    </form>
  );
}

function NumberStatus({ preview, onLeave }: { preview: Schemas["NewTextPreview"]; onLeave: () => void }) {
  const {
    conversation_id: id,
    other_conversation_id: otherId,
    other_name,
    name,
    reason,
    held_until,
  } = preview;

  return (
    <>
      {reason === "customer_texts_off" && <Link to="/replies/offline">Set up texts to customers</Link>}
      {id && (
        <Link to="/inbox/$id" params={{ id }} onClick={onLeave}>
          Open your chat with <bdi>{name ?? "this number"}</bdi>
        </Link>
      )}
      {otherId && (
        <Notice kind="warning">
          <p>
            <bdi>{other_name ?? "Someone"}</bdi> gave this number in an open chat, which a new text won't
            join.{" "}
            <Link to="/inbox/$id" params={{ id: otherId }} onClick={onLeave}>
              Reply in that chat
            </Link>
          </p>
        </Notice>
      )}
      {held_until && !reason && (
        <Notice>
          It's nighttime, so we'll send this at {formatTime(held_until)}. To send it sooner, select Send now
          in the chat.
        </Notice>
      )}
    </>
  );
}

function QuickReplies({ insert }: { insert: (body: string) => void }) {
  const replies = useQuery(quickRepliesQuery).data?.replies ?? [];
  return (
    <div className={styles.quickReplies} role="group" aria-label="Quick replies">
      {replies.map(({ id, title, body }) => (
        <Button key={id} small onClick={() => insert(body)}>
          {title}
        </Button>
      ))}
    </div>
  );
}
