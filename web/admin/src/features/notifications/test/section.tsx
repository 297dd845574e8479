/** The Send test button and its live results. */
import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { Button, IconButton } from "../../../ui/button.tsx";
import { scrolling } from "../../../ui/motion.ts";
import { Notice } from "../../../ui/notice.tsx";
import { Section } from "../../../ui/section.tsx";
import { sendersQuery } from "../data.ts";
import { takesMail } from "../recipients/mailed.ts";
import type { Recipient } from "../types.ts";
import styles from "./progress.module.css";
import { Progress } from "./progress.tsx";
import type { useTest } from "./run.ts";

type Test = ReturnType<typeof useTest>;

export function SendTest({ recipients, test }: { recipients: readonly Recipient[]; test: Test }) {
  const { data: senders } = useQuery(sendersQuery);
  if (!recipients.some((one) => !one.disabled_reason || takesMail(one, senders))) return null;
  return (
    <Button busy={test.isStarting} onClick={() => test.start(null)}>
      Send test
    </Button>
  );
}

export function TestSection({ test: { last, isStarting, error, starts, forget, isCall } }: { test: Test }) {
  useEffect(() => {
    if (starts) document.getElementById("test")?.scrollIntoView({ block: "nearest", behavior: scrolling() });
  }, [starts]);
  if (!last && !isStarting && !error) return null;
  return (
    <div className={styles.test}>
      <Section
        title="Send test"
        anchor="test"
        text={`${isCall ? "Places a real call" : "Sends a real text"} and tracks its status. Standard rates apply, so tests are limited to a few per hour.`}
        actions={<IconButton icon="close" label="Hide test results" onClick={forget} />}
      >
        {error && <Notice kind="bad">{error.message}</Notice>}
        {last && <Progress key={last.eventId} test={last} />}
      </Section>
    </div>
  );
}
