/** Explains why a recipient isn't getting texts and how to fix it. */
import { Link } from "@tanstack/react-router";
import type { Tone } from "../../../ui/badge.tsx";
import { Button } from "../../../ui/button.tsx";
import { toastError } from "../../../ui/toast.tsx";
import type { DisabledReason, Recipient } from "../types.ts";
import { useEdit } from "./changes.ts";
import styles from "./row.module.css";

const DISABLED_WORDS: Record<DisabledReason, { title: string; remedy: string; done: string }> = {
  opted_out: {
    title: "Opted out",
    remedy: "To get texts again, they need to reply START from this phone.",
    done: "Mark as opted in",
  },
  bad_number: {
    title: "Can't receive texts",
    remedy: "This number is a landline or is out of service. Update it, then resume texts.",
    done: "Resume texts",
  },
};

export function obstacleWord(recipient: Recipient): { word: string; tone: Tone } | null {
  const { disabled_reason, verified, texts_fail } = recipient;
  if (disabled_reason) return { word: DISABLED_WORDS[disabled_reason].title, tone: "bad" };
  if (!verified) return { word: "Not confirmed", tone: "notice" };
  return texts_fail ? { word: "Texts failing", tone: "bad" } : null;
}

interface Props {
  recipient: Recipient;
  readOnly: boolean;
  onTest: () => void;
}

export function Obstacle({ recipient, readOnly, onTest }: Props) {
  const edit = useEdit();
  const { id, name, verified, disabled_reason } = recipient;
  const off = disabled_reason && DISABLED_WORDS[disabled_reason];
  const mend = (label: string, change: { disabled_reason: null } | { verified: true }) => (
    <Button
      small
      look="quiet"
      busy={edit.isPending}
      aria-label={`${label}: ${name}`}
      onClick={() => edit.mutate({ id, change }, { onError: (error) => toastError("Couldn't save", error) })}
    >
      {label}
    </Button>
  );
  return (
    <>
      {off && <small>{off.remedy}</small>}
      {!off && !verified && <small>This number only gets test texts. Confirm it once a test arrives.</small>}
      {!off && verified && (
        <small>
          <Link to="/notifications/log" search={{ recipient_id: id }}>
            See why
          </Link>
          . This warning clears once a text is delivered.
        </small>
      )}
      {!readOnly && (
        <div className={styles.remedies}>
          {off ? (
            mend(off.done, { disabled_reason: null })
          ) : (
            <Button small look="quiet" aria-label={`Send test: ${name}`} onClick={onTest}>
              Send test
            </Button>
          )}
          {!off && !verified && mend("Confirm", { verified: true })}
        </div>
      )}
    </>
  );
}
