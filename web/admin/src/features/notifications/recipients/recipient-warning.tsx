/** Explains why a recipient isn't getting texts and how to fix it. */
import { Link } from "@tanstack/react-router";
import type { Tone } from "../../../ui/badge.tsx";
import { Button } from "../../../ui/button.tsx";
import { toastError } from "../../../ui/toast.tsx";
import type { DisabledReason, Recipient } from "../types.ts";
import { useEditRecipient } from "./mutations.ts";
import styles from "./recipient-row.module.css";

const DISABLED_STRINGS: Record<DisabledReason, { title: string; remedy: string; action: string }> = {
  opted_out: {
    title: "Opted out",
    remedy: "To get texts again, they need to reply START from this phone.",
    action: "Mark as opted in",
  },
  bad_number: {
    title: "Can't receive texts",
    remedy: "This number is a landline or is out of service. Update it, then resume texts.",
    action: "Resume texts",
  },
};

export function warningBadge(recipient: Recipient): { label: string; tone: Tone } | null {
  const { disabled_reason, verified, texts_fail } = recipient;
  if (disabled_reason) {
    return { label: DISABLED_STRINGS[disabled_reason].title, tone: "bad" };
  }
  if (!verified) {
    return { label: "Not confirmed", tone: "notice" };
  }
  return texts_fail ? { label: "Texts failing", tone: "bad" } : null;
}

interface Props {
  recipient: Recipient;
  readOnly: boolean;
  onTest: () => void;
}

export function RecipientWarning({ recipient, readOnly, onTest }: Props) {
  const edit = useEditRecipient();
  const { id, name, verified, disabled_reason } = recipient;
  const disabled = disabled_reason && DISABLED_STRINGS[disabled_reason];

  const renderFixButton = (label: string, change: { disabled_reason: null } | { verified: true }) => (
    <Button
      small
      variant="quiet"
      busy={edit.isPending}
      aria-label={`${label}: ${name}`}
      onClick={() => edit.mutate({ id, change }, { onError: (error) => toastError("Couldn't save", error) })}
    >
      {label}
    </Button>
  );

  return (
    <>
      {disabled && <small>{disabled.remedy}</small>}
      {!disabled && !verified && (
        <small>This number only gets test texts. Confirm it once a test arrives.</small>
      )}
      {!disabled && verified && (
        <small>
          <Link to="/notifications/log" search={{ recipient_id: id }}>
            See why
          </Link>
          . This warning clears once a text is delivered.
        </small>
      )}
      {!readOnly && (
        <div className={styles.remedies}>
          {disabled ? (
            renderFixButton(disabled.action, { disabled_reason: null })
          ) : (
            <Button small variant="quiet" aria-label={`Send test: ${name}`} onClick={onTest}>
              Send test
            </Button>
          )}
          {!disabled && !verified && renderFixButton("Confirm", { verified: true })}
        </div>
      )}
    </>
  );
}
