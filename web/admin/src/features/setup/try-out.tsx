/** Sends a test text to the owner's phone. */
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Progress } from "../notifications/test/progress.tsx";
import { useTest } from "../notifications/test/run.ts";
import type { Recipient } from "../notifications/types.ts";
import { readable } from "../notifications/words.ts";
import { LinksAreLocal } from "../website/local-only.tsx";
import styles from "./page.module.css";

interface Props {
  recipients: readonly Recipient[];
  onDone: () => void;
  onBack: () => void;
}

export function TryOut({ recipients, onDone, onBack }: Props) {
  const test = useTest();
  const [first] = recipients;
  const target =
    recipients.length === 1 && first ? readable(first.phone) : `all ${recipients.length} numbers`;
  return (
    <div className={styles.step}>
      <div>
        <Button
          className={styles.send}
          look={test.last ? "plain" : "primary"}
          icon="send"
          busy={test.isStarting}
          onClick={() => test.start(null)}
        >
          {test.last ? (
            "Send another"
          ) : (
            <>
              Send a test to <span>{target}</span>
            </>
          )}
        </Button>
      </div>
      {test.error && <Notice kind="bad">{test.error.message}</Notice>}
      {test.last && <Progress key={test.last.eventId} test={test.last} />}
      <LinksAreLocal />
      <div className={styles.actions}>
        <Button look="quiet" onClick={onBack}>
          Change number
        </Button>
        <Button look={test.last ? "primary" : "quiet"} onClick={onDone}>
          {test.last ? "Continue" : "Skip for now"}
        </Button>
      </div>
    </div>
  );
}
