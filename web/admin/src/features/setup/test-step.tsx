/** Sends a test notification to every recipient. */
import { formatPhone } from "@deskbell/core/phone.ts";
import { useQuery } from "@tanstack/react-query";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { textingQuery } from "../connections/queries.ts";
import { TestProgress } from "../notifications/send-test/progress.tsx";
import { useTestNotification } from "../notifications/send-test/use-test-notification.ts";
import type { Recipient } from "../notifications/types.ts";
import { LocalLinksWarning } from "../widget-settings/localhost-warnings.tsx";
import styles from "./page.module.css";

interface Props {
  recipients: readonly Recipient[];
  onDone: () => void;
  onBack: () => void;
}

export function TestStep({ recipients, onDone, onBack }: Props) {
  const test = useTestNotification();
  const { data: setup } = useQuery(textingQuery);
  const [first] = recipients;
  const target =
    recipients.length === 1 && first ? formatPhone(first.phone) : `all ${recipients.length} numbers`;

  return (
    <div className={styles.step}>
      {!test.last && setup && (!setup.connected || setup.awaits_registration) && (
        <Notice kind="warning">
          {setup.connected ? "Your number isn't approved yet" : "Twilio isn't connected yet"}, so no text will
          arrive. You can still test push notifications and email.
        </Notice>
      )}
      <div>
        <Button
          className={styles.send}
          variant={test.last ? "plain" : "primary"}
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
      {test.last && <TestProgress key={test.last.eventId} test={test.last} />}
      <LocalLinksWarning />
      <div className={styles.actions}>
        <Button variant="quiet" onClick={onBack}>
          Change number
        </Button>
        <Button variant={test.last ? "primary" : "quiet"} onClick={onDone}>
          {test.last ? "Continue" : "Skip for now"}
        </Button>
      </div>
    </div>
  );
}
