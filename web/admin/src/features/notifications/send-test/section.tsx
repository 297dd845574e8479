/** The Send test button and its live results. */
import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { scrollBehavior } from "../../../ui/reduced-motion.ts";
import { Section } from "../../../ui/section.tsx";
import { sendersQuery } from "../queries.ts";
import { receivesEmail } from "../recipients/email-policy.ts";
import type { Recipient } from "../types.ts";
import styles from "./progress.module.css";
import { TestProgress } from "./progress.tsx";
import type { useTestNotification } from "./use-test-notification.ts";

type TestControls = ReturnType<typeof useTestNotification>;

export function SendTestButton({
  recipients,
  test,
}: {
  recipients: readonly Recipient[];
  test: TestControls;
}) {
  const { data: senders } = useQuery(sendersQuery);
  if (!recipients.some((recipient) => !recipient.disabled_reason || receivesEmail(recipient, senders))) {
    return null;
  }
  return (
    <Button busy={test.isStarting} onClick={() => test.start(null)}>
      Send test
    </Button>
  );
}

export function TestSection({
  test: { last, isStarting, error, requestedAt, dismiss, isCall },
}: {
  test: TestControls;
}) {
  useEffect(() => {
    if (requestedAt) {
      document.getElementById("test")?.scrollIntoView({ block: "nearest", behavior: scrollBehavior() });
    }
  }, [requestedAt]);

  if (!last && !isStarting && !error) {
    return null;
  }

  return (
    <div className={styles.test}>
      <Section
        title="Send test"
        anchor="test"
        text={`${isCall ? "Places a real call" : "Sends a real text"} and tracks its status. Standard rates apply, so tests are limited to a few per hour.`}
        actions={<IconButton icon="close" label="Hide test results" onClick={dismiss} />}
      >
        {error && <Notice kind="bad">{error.message}</Notice>}
        {last && <TestProgress key={last.eventId} test={last} />}
      </Section>
    </div>
  );
}
