/** Why somebody gets no texts, and what changes that. */
import { Link } from "@tanstack/react-router";
import type { Tone } from "../../../ui/badge.tsx";
import { Button } from "../../../ui/button.tsx";
import { toastError } from "../../../ui/toast.tsx";
import type { DisabledReason, Recipient } from "../types.ts";
import { useEdit } from "./changes.ts";
import styles from "./row.module.css";

/** Why somebody is not texted any more, and what would change that. */
const DISABLED_WORDS: Record<DisabledReason, { title: string; remedy: string; done: string }> = {
  opted_out: {
    title: "Answered STOP",
    remedy: "No text gets through until START is texted back from this phone.",
    done: "START was texted",
  },
  bad_number: {
    title: "Cannot be texted",
    remedy: "It is a landline, or a number that is gone. Correct it, then switch it on again.",
    done: "Switch on again",
  },
};

export function obstacleWord(recipient: Recipient): { word: string; tone: Tone } | null {
  const { disabled_reason, verified, texts_fail } = recipient;
  if (disabled_reason) return { word: DISABLED_WORDS[disabled_reason].title, tone: "bad" };
  if (!verified) return { word: "Not confirmed", tone: "notice" };
  return texts_fail ? { word: "Texts do not arrive", tone: "bad" } : null;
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
      onClick={() =>
        edit.mutate({ id, change }, { onError: (error) => toastError("That was not saved", error) })
      }
    >
      {label}
    </Button>
  );
  return (
    <>
      {off && <small>{off.remedy}</small>}
      {!off && !verified && (
        <small>Only tests are sent here. When one has arrived, confirm the number.</small>
      )}
      {!off && verified && (
        <small>
          <Link to="/notifications" search={{ recipient_id: id }} hash="sent">
            See why
          </Link>
          . Once one arrives, all is well again.
        </small>
      )}
      {!readOnly && (
        <div className={styles.remedies}>
          {off ? (
            mend(off.done, { disabled_reason: null })
          ) : (
            <Button small look="quiet" aria-label={`Send a test: ${name}`} onClick={onTest}>
              Send a test
            </Button>
          )}
          {!off && !verified && mend("Confirm", { verified: true })}
        </div>
      )}
    </>
  );
}
