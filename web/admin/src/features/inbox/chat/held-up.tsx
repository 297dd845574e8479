/** An answer that waits for the morning or did not reach the customer, and what can be done about it. */
import type { Conversation } from "../../../api/types.ts";
import { Button } from "../../../ui/button.tsx";
import { useActions } from "../actions.ts";
import { time } from "../time.ts";
import { notReached } from "../words.ts";
import styles from "./held-up.module.css";

export function HeldUp({ conversation }: { conversation: Conversation }) {
  const actions = useActions();
  const { reach, phone_uri: call, email_uri: mail } = conversation;
  if (reach.state === "night")
    return (
      <div className={styles.night} role="status">
        <p>It is night there: the text goes {reach.at ? `at ${time(reach.at)}` : "in the morning"}.</p>
        <Button small busy={actions.busy} onClick={() => actions.sendNow(conversation)}>
          Send now
        </Button>
      </div>
    );
  if (!notReached(conversation)) return null;
  return (
    <div className={styles.notReached} role="alert">
      <p>
        <strong>Not reached:</strong> {reach.why}
      </p>
      {call && <a href={call}>Call</a>}
      {mail && !call && <a href={mail}>Mail</a>}
      <Button small busy={actions.busy} onClick={() => actions.endWait(conversation)}>
        Done
      </Button>
    </div>
  );
}
