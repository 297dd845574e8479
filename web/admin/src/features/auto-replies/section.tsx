/** Auto-reply settings. Changes are saved immediately. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useUpdateSettings } from "../../settings/save.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { Switch } from "../../ui/switch.tsx";
import { toastError } from "../../ui/toast.tsx";
import { AutoReplyForm } from "./edit-form.tsx";
import { MissingPhoneNotice } from "./missing-phone-notice.tsx";
import { type AutoReplies, autoRepliesQuery, autoRepliesResource, LANGUAGES } from "./queries.ts";
import styles from "./section.module.css";
import { type AutoReplyKind, TITLES } from "./titles.ts";

interface Props {
  settings: Schemas["NotificationSettings"];
  canWrite: boolean;
}

export function AutoRepliesSection({ settings, canWrite }: Props) {
  const { data: replies, error, refetch } = useQuery(autoRepliesQuery);

  // Refetch when settings change, because the previews include the next opening time.
  useEffect(() => {
    if (settings.version > 0) {
      void refetch({ cancelRefetch: false });
    }
  }, [settings.version, refetch]);

  const hints: Record<AutoReplyKind, string> = {
    closed: "Sent when a customer messages you outside business hours.",
    urgent: "Sent as soon as your team is notified.",
    late: `Sent after ${replies?.late_after_min} min during business hours, or 5 min for urgent chats.`,
    safety: "Sent when a customer reports gas, carbon monoxide, or fire.",
  };

  return (
    <Section
      title="Auto-replies"
      anchor="automatic"
      text="Chats that get an auto-reply still need a reply from your team."
    >
      {error && !replies && <Notice kind="bad">{error.message}</Notice>}
      <div className={styles.autoReplies}>
        <MissingPhoneNotice />
        {replies &&
          (["closed", "urgent", "late", "safety"] as const).map((kind) => (
            <AutoReplyRow
              key={kind}
              kind={kind}
              hint={hints[kind]}
              replies={replies}
              canWrite={canWrite}
              needsBusinessHours={kind === "closed" && !settings.opening_hours}
            />
          ))}
      </div>
    </Section>
  );
}

interface AutoReplyRowProps {
  kind: AutoReplyKind;
  hint: string;
  replies: AutoReplies;
  canWrite: boolean;
  needsBusinessHours: boolean;
}

function AutoReplyRow({ kind, hint, replies, canWrite, needsBusinessHours }: AutoReplyRowProps) {
  const [isOpen, setOpen] = useState(false);
  const update = useUpdateSettings(autoRepliesResource);

  const { on, texts, reads_now } = replies[kind];
  const [language = "en"] = Object.keys(LANGUAGES).filter((tag) => texts[tag]);
  const defaultLanguages = Object.entries(LANGUAGES).flatMap(([tag, name]) => (texts[tag] ? [] : [name]));

  const toggle = (next: boolean) =>
    update.mutate((current) => ({ ...current, [kind]: { ...current[kind], on: next } }), {
      onError: (error) => toastError("Couldn't save", error),
    });

  return (
    <div className={styles.autoReply}>
      <Switch label={TITLES[kind]} hint={hint} checked={on} disabled={!canWrite} onChange={toggle} />
      {needsBusinessHours ? (
        <p className="hint">This won't be sent until you set business hours.</p>
      ) : (
        <p className={styles.preview} dir="auto">
          {reads_now?.[language]}
        </p>
      )}
      {!needsBusinessHours && texts[language] && defaultLanguages.length > 0 && (
        <p className="hint">
          Customers who write in {new Intl.ListFormat("en", { type: "disjunction" }).format(defaultLanguages)}{" "}
          still get the default message.
        </p>
      )}
      {canWrite && (
        <Button small aria-label={`Edit ${TITLES[kind]}`} onClick={() => setOpen(true)}>
          Edit
        </Button>
      )}
      <Dialog open={isOpen} onClose={() => setOpen(false)} title={TITLES[kind]}>
        <AutoReplyForm kind={kind} replies={replies} onClose={() => setOpen(false)} />
      </Dialog>
    </div>
  );
}
