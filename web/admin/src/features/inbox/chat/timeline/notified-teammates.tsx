/** Shows who was notified, collapsed to one line so the customer's messages stand out. */

import type { Delivery } from "@deskbell/core/api/types.ts";
import { Icon } from "../../../../ui/icon.tsx";
import { isForCustomer, sortPushFirst } from "../../../notifications/channel.ts";
import { deliveryHeading, describeDeliveryOutcome } from "./delivery-outcome.ts";
import { summarizeDeliveries } from "./notice-summary.ts";
import styles from "./timeline-row.module.css";

export function NotifiedTeammates({ deliveries }: { deliveries: readonly Delivery[] }) {
  const { summary, others, hasFailed } = summarizeDeliveries(deliveries);
  const events = [...new Set(deliveries.map(({ event_id }) => event_id))].reverse();

  return (
    <details className={styles.notified} onToggle={({ currentTarget }) => keepSummaryInView(currentTarget)}>
      <summary>
        <span>
          {summary}
          {others && <span className={hasFailed ? styles.bad : undefined}> · {others}</span>}
        </span>
        <Icon name="next" size={16} />
      </summary>
      <div className={styles.notices} role="group" aria-label="Notifications, newest first">
        {events.map((id) => (
          <EventDeliveries key={id} deliveries={deliveries.filter(({ event_id }) => event_id === id)} />
        ))}
      </div>
    </details>
  );
}

/** A chat pinned to the bottom stays pinned when a row expands, which would push the summary out of view. */
export function keepSummaryInView(details: HTMLDetailsElement): void {
  const show = () => details.firstElementChild?.scrollIntoView({ block: "nearest" });
  requestAnimationFrame(() => requestAnimationFrame(show));
}

function EventDeliveries({ deliveries }: { deliveries: readonly Delivery[] }) {
  return (
    <>
      {!deliveries.some(isForCustomer) && <p>{deliveryHeading(...deliveries)}</p>}
      <ul>
        {sortPushFirst(deliveries).map((delivery) => {
          const { who, text, remedy, tone } = describeDeliveryOutcome(delivery);
          return (
            <li key={delivery.id}>
              <bdi>{who}</bdi>: <span className={tone === "bad" ? styles.bad : undefined}>{text}</span>
              {remedy && <span className={styles.remedy}>{remedy}</span>}
            </li>
          );
        })}
      </ul>
    </>
  );
}
