/** Auto-reply settings. Changes are saved immediately. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Section } from "../../../ui/section.tsx";
import { Switch } from "../../../ui/switch.tsx";
import { toastError } from "../../../ui/toast.tsx";
import { type AutoAnswers, autoAnswersQuery, LANGUAGES, useChange } from "./data.ts";
import { type Kind, TITLES } from "./kinds.ts";
import { NoPhone } from "./no-phone.tsx";
import styles from "./section.module.css";
import { TextsForm } from "./texts-form.tsx";

interface Props {
  settings: Schemas["NotificationSettings"];
  canWrite: boolean;
}

export function AutoAnswersSection({ settings, canWrite }: Props) {
  const { data: answers, error, refetch } = useQuery(autoAnswersQuery);
  // Refetch when settings change, because the previews include the next opening time.
  useEffect(() => {
    if (settings.version > 0) void refetch({ cancelRefetch: false });
  }, [settings.version, refetch]);
  const hints: Record<Kind, string> = {
    closed: "Sent when a customer messages you outside business hours.",
    urgent: "Sent as soon as your team is notified.",
    late: `Sent after ${answers?.late_after_min} min during business hours, or 5 min for urgent chats.`,
    safety: "Sent when a customer reports gas, carbon monoxide, or fire.",
  };
  return (
    <Section
      title="Auto-replies"
      anchor="automatic"
      text="Chats that get an auto-reply still need a reply from your team."
    >
      {error && !answers && <Notice kind="bad">{error.message}</Notice>}
      <div className={styles.answers}>
        <NoPhone />
        {answers &&
          (["closed", "urgent", "late", "safety"] as const).map((kind) => (
            <Answer
              key={kind}
              kind={kind}
              hint={hints[kind]}
              answers={answers}
              canWrite={canWrite}
              isNeverSaid={kind === "closed" && !settings.opening_hours}
            />
          ))}
      </div>
    </Section>
  );
}

interface AnswerProps {
  kind: Kind;
  hint: string;
  answers: AutoAnswers;
  canWrite: boolean;
  isNeverSaid: boolean;
}

function Answer({ kind, hint, answers, canWrite, isNeverSaid }: AnswerProps) {
  const [isOpen, setOpen] = useState(false);
  const change = useChange();
  const { on, texts, reads_now } = answers[kind];
  const [language = "en"] = Object.keys(LANGUAGES).filter((tag) => texts[tag]);
  const unchanged = Object.entries(LANGUAGES).flatMap(([tag, name]) => (texts[tag] ? [] : [name]));
  const turn = (next: boolean) =>
    change.mutate((known) => ({ ...known, [kind]: { ...known[kind], on: next } }), {
      onError: (error) => toastError("Couldn't save", error),
    });
  return (
    <div className={styles.answer}>
      <Switch label={TITLES[kind]} hint={hint} checked={on} disabled={!canWrite} onChange={turn} />
      {isNeverSaid ? (
        <p className={styles.note}>This won't be sent until you set business hours.</p>
      ) : (
        <p className={styles.reads} dir="auto">
          {reads_now?.[language]}
        </p>
      )}
      {!isNeverSaid && texts[language] && unchanged.length > 0 && (
        <p className={styles.note}>
          Customers who write in {new Intl.ListFormat("en", { type: "disjunction" }).format(unchanged)} still
          get the default message.
        </p>
      )}
      {canWrite && (
        <Button small aria-label={`Edit ${TITLES[kind]}`} onClick={() => setOpen(true)}>
          Edit
        </Button>
      )}
      <Dialog open={isOpen} onOpenChange={setOpen} title={TITLES[kind]}>
        <TextsForm kind={kind} answers={answers} onClose={() => setOpen(false)} />
      </Dialog>
    </div>
  );
}
