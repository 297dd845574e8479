/** Live delivery progress of a test for each recipient. */
import { useQuery } from "@tanstack/react-query";
import { useNow } from "../../../time/use-now.ts";
import { Notice } from "../../../ui/notice.tsx";
import { Spinner } from "../../../ui/spinner.tsx";
import { isCall, sortPushFirst } from "../channel.ts";
import { TEST_TIMEOUT_MS, testQuery } from "../queries.ts";
import { recipientLabel, stepTitle } from "../strings.ts";
import type { Delivery } from "../types.ts";
import { CallResult } from "./call-result.tsx";
import { DeliveryResult } from "./delivery-result.tsx";
import styles from "./progress.module.css";
import type { TestRun } from "./use-test-notification.ts";

const LATE_AFTER_MS = 15_000;

/** Owner first, then by name, so rows don't move as statuses change. */
function sortDeliveries(deliveries: readonly Delivery[]): Delivery[] {
  const rank = (delivery: Delivery) =>
    `${delivery.recipient?.role === "owner" ? 0 : 1}${delivery.recipient?.name} ${recipientLabel(delivery)}`;
  return sortPushFirst(deliveries.toSorted((a, b) => rank(a).localeCompare(rank(b))));
}

export function TestProgress({ test: { eventId, startedAt } }: { test: TestRun }) {
  const { data, error } = useQuery(testQuery(eventId, startedAt));
  const elapsed = useNow() - startedAt;
  const deliveries = sortDeliveries(data?.deliveries ?? []);

  return (
    <div className={styles.results}>
      {deliveries.length === 0 && !error && (
        <p className={styles.waiting}>
          <Spinner label="Waiting" />
          {elapsed < LATE_AFTER_MS
            ? "Waiting to send…"
            : "Your test is still queued and will be sent when the notification service is available. Check Settings > Health for details."}
        </p>
      )}
      {error && deliveries.length === 0 && <Notice kind="bad">{error.message}</Notice>}
      {deliveries.map((delivery) =>
        isCall(delivery) ? (
          <CallResult key={delivery.id} delivery={delivery} />
        ) : (
          <DeliveryResult key={delivery.id} delivery={delivery} late={elapsed > LATE_AFTER_MS} />
        ),
      )}
      <p className="unseen" role="status">
        {deliveries.map((delivery) => `${recipientLabel(delivery)}: ${stepTitle(delivery)}`).join(". ")}
      </p>
      {elapsed > TEST_TIMEOUT_MS && !data?.done && (
        <p className={styles.small}>
          Live updates have stopped. Check the delivery log for the final status.
        </p>
      )}
    </div>
  );
}
