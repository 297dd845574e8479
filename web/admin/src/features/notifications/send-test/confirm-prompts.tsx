/** Asks whether a test arrived when the carrier sends no receipt. */
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { toastError } from "../../../ui/toast.tsx";
import { recipientsQuery } from "../queries.ts";
import { useEditRecipient } from "../recipients/mutations.ts";
import styles from "./progress.module.css";

/** Answering Yes confirms the recipient's number. */
export function ArrivalPrompt({ recipientId }: { recipientId: string | null }) {
  const [arrived, setArrived] = useState<boolean | null>(null);
  const edit = useEditRecipient();

  const respond = (yes: boolean) => {
    setArrived(yes);
    if (!yes || !recipientId) {
      return;
    }
    const confirm = { id: recipientId, change: { verified: true } };
    edit.mutate(confirm, { onError: (error) => toastError("Couldn't confirm the number", error) });
  };

  if (arrived === true) {
    return <p className={styles.small}>Great! This phone can receive texts.</p>;
  }
  if (arrived === false) {
    return (
      <p className={styles.small}>
        Check that the number is correct and the phone has a signal. Some carriers take a few minutes. If the
        carrier reports a problem later, you'll see it in the delivery log.
      </p>
    );
  }

  return (
    <div className={styles.prompt} role="group" aria-label="Did it arrive?">
      <p>Sent. Did it arrive?</p>
      <Button small onClick={() => respond(true)}>
        Yes
      </Button>
      <Button small onClick={() => respond(false)}>
        No
      </Button>
    </div>
  );
}

/** Without this prompt, a delivered test would suggest that setup is complete. */
export function ConfirmNumberPrompt({ recipientId }: { recipientId: string | null | undefined }) {
  const edit = useEditRecipient();
  const recipient = useQuery(recipientsQuery).data?.find(({ id }) => id === recipientId);
  if (!recipient || recipient.verified) {
    return null;
  }

  const onError = (error: Error) => toastError("Couldn't confirm the number", error);
  return (
    <div className={styles.prompt}>
      <p>Confirm this is the right number to start texting it about customer chats.</p>
      <Button
        small
        onClick={() => edit.mutate({ id: recipient.id, change: { verified: true } }, { onError })}
      >
        Confirm number
      </Button>
    </div>
  );
}
