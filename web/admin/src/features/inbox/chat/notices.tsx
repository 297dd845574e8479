/** Shows who was notified, collapsed to one line so the customer's messages stand out. */
import type { Delivery } from "../../../api/types.ts";
import { Icon } from "../../../ui/icon.tsx";
import { alertsFirst, isForCustomer } from "../../notifications/way.ts";
import styles from "./entry.module.css";
import { kindOf, outcomeOf } from "./outcome.ts";
import { whoWasTold } from "./told.ts";

export function Notices({ deliveries }: { deliveries: readonly Delivery[] }) {
  const [first] = deliveries;
  if (!first) return null;
  const { told, others, hasFailed } = isForCustomer(first) ? toCustomer(first) : whoWasTold(deliveries);
  const events = [...new Set(deliveries.map(({ event_id }) => event_id))].reverse();
  return (
    <details className={styles.told} onToggle={({ currentTarget }) => keepInSight(currentTarget)}>
      <summary>
        <span>
          {told}
          {others && <span className={hasFailed ? styles.bad : undefined}> · {others}</span>}
        </span>
        <Icon name="next" size={16} />
      </summary>
      <div className={styles.notices} role="group" aria-label="Notifications, newest first">
        {events.map((id) => (
          <Event key={id} deliveries={deliveries.filter(({ event_id }) => event_id === id)} />
        ))}
      </div>
    </details>
  );
}

/** A chat pinned to the bottom stays pinned when a row expands, which would push the summary out of view. */
function keepInSight(details: HTMLDetailsElement): void {
  const show = () => details.firstElementChild?.scrollIntoView({ block: "nearest" });
  requestAnimationFrame(() => requestAnimationFrame(show));
}

function toCustomer(delivery: Delivery): ReturnType<typeof whoWasTold> {
  const { text, tone } = outcomeOf(delivery);
  const hasFailed = tone === "bad" || delivery.step === "not_sent";
  return { told: kindOf(delivery), others: hasFailed ? (text.split(/[.(]/)[0] ?? "") : "", hasFailed };
}

function Event({ deliveries }: { deliveries: readonly Delivery[] }) {
  return (
    <>
      {!deliveries.some(isForCustomer) && <p>{kindOf(...deliveries)}</p>}
      <ul>
        {alertsFirst(deliveries).map((delivery) => {
          const { who, text, remedy, tone } = outcomeOf(delivery);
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
