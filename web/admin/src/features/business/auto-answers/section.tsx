/** What a machine tells customers who wait. Each change is saved at once. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Section } from "../../../ui/section.tsx";
import { Switch } from "../../../ui/switch.tsx";
import { toastError } from "../../../ui/toast.tsx";
import { type AutoAnswers, autoAnswersQuery, type Kind, LANGUAGES, TITLES, useChange } from "./data.ts";
import { NoPhone } from "./no-phone.tsx";
import styles from "./section.module.css";
import { TextsForm } from "./texts-form.tsx";

interface Props {
  settings: Schemas["NotificationSettings"];
  canWrite: boolean;
}

export function AutoAnswersSection({ settings, canWrite }: Props) {
  const { data: answers, error, refetch } = useQuery(autoAnswersQuery);
  // The texts name the next opening.
  useEffect(() => {
    if (settings.version > 0) void refetch({ cancelRefetch: false });
  }, [settings.version, refetch]);
  const hints: Record<Kind, string> = {
    closed: "When a customer begins to wait.",
    urgent: "As soon as a phone is alerted.",
    late: `After ${answers?.late_after_min} minutes while you are open, 5 in an emergency.`,
    safety: "When a customer reports gas, carbon monoxide, or fire.",
  };
  return (
    <Section title="Automatic answers" anchor="automatic" text="The customer still waits for yours.">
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
      onError: (error) => toastError("That was not saved", error),
    });
  return (
    <div className={styles.answer}>
      <Switch label={TITLES[kind]} hint={hint} checked={on} disabled={!canWrite} onChange={turn} />
      {isNeverSaid ? (
        <p className={styles.note}>This is never said, since there are no opening hours.</p>
      ) : (
        <p className={styles.reads} dir="auto">
          {reads_now?.[language]}
        </p>
      )}
      {!isNeverSaid && texts[language] && unchanged.length > 0 && (
        <p className={styles.note}>
          Customers who write in {new Intl.ListFormat("en", { type: "disjunction" }).format(unchanged)} still
          read the standard text.
        </p>
      )}
      {canWrite && (
        <Button small aria-label={`Change… ${TITLES[kind]}`} onClick={() => setOpen(true)}>
          Change…
        </Button>
      )}
      <Dialog open={isOpen} onOpenChange={setOpen} title={TITLES[kind]}>
        <TextsForm kind={kind} answers={answers} onClose={() => setOpen(false)} />
      </Dialog>
    </div>
  );
}
