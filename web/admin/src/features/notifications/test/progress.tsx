/** Live delivery progress of a test for each recipient. */
import { useQuery } from "@tanstack/react-query";
import { Notice } from "../../../ui/notice.tsx";
import { Spinner } from "../../../ui/spinner.tsx";
import { useNow } from "../../../ui/time.tsx";
import { TEST_GIVEN_UP_AFTER_MS, testQuery } from "../data.ts";
import type { Delivery } from "../types.ts";
import { alertsFirst, isCall } from "../way.ts";
import { addressee, stepTitle } from "../words.ts";
import { CallResult } from "./call-result.tsx";
import styles from "./progress.module.css";
import { Result } from "./result.tsx";
import type { Test } from "./run.ts";

const LONG_MS = 15_000;

/** Owner first, then by name, so rows don't move as statuses change. */
function inOrder(deliveries: readonly Delivery[]): Delivery[] {
  const rank = (one: Delivery) =>
    `${one.recipient?.role === "owner" ? 0 : 1}${one.recipient?.name} ${addressee(one)}`;
  return alertsFirst(deliveries.toSorted((a, b) => rank(a).localeCompare(rank(b))));
}

export function Progress({ test: { eventId, startedAt } }: { test: Test }) {
  const { data, error } = useQuery(testQuery(eventId, startedAt));
  const passed = useNow() - startedAt;
  const deliveries = inOrder(data?.deliveries ?? []);
  return (
    <div className={styles.results}>
      {deliveries.length === 0 && !error && (
        <p className={styles.waiting}>
          <Spinner label="Waiting" />
          {passed < LONG_MS
            ? "Waiting to send…"
            : "Your test is still queued and will be sent when the notification service is available. Check Settings > Health for details."}
        </p>
      )}
      {error && deliveries.length === 0 && <Notice kind="bad">{error.message}</Notice>}
      {deliveries.map((delivery) =>
        isCall(delivery) ? (
          <CallResult key={delivery.id} delivery={delivery} />
        ) : (
          <Result key={delivery.id} delivery={delivery} late={passed > LONG_MS} />
        ),
      )}
      <p className="unseen" role="status">
        {deliveries.map((one) => `${addressee(one)}: ${stepTitle(one)}`).join(". ")}
      </p>
      {passed > TEST_GIVEN_UP_AFTER_MS && !data?.done && (
        <p className={styles.small}>
          Live updates have stopped. Check the delivery log for the final status.
        </p>
      )}
    </div>
  );
}
