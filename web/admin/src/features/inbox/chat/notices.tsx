/** Who was told of the chat: one line, which unfolds. What the customer wrote matters more. */
import type { Delivery } from "../../../api/types.ts";
import { Icon } from "../../../ui/icon.tsx";
import { isForCustomer, isMail } from "../../notifications/way.ts";
import { kindOf, outcomeOf } from "../words.ts";
import styles from "./entry.module.css";
import { whoWasTold } from "./told.ts";

export function Notices({ deliveries }: { deliveries: readonly Delivery[] }) {
  const [first] = deliveries;
  if (!first) return null;
  if (isForCustomer(first))
    return (
      <div className={styles.notices}>
        <Event deliveries={deliveries} />
      </div>
    );
  const { told, others, hasFailed } = whoWasTold(deliveries);
  const events = [...new Set(deliveries.map(({ event_id }) => event_id))].reverse();
  return (
    <details className={styles.told}>
      <summary>
        {told}
        {others && <span className={hasFailed ? styles.bad : undefined}> · {others}</span>}
      </summary>
      <div
        className={styles.notices}
        role="group"
        aria-label="Texts and mails, the latest first"
        tabIndex={0}
      >
        {events.map((id) => (
          <Event key={id} deliveries={deliveries.filter(({ event_id }) => event_id === id)} />
        ))}
      </div>
    </details>
  );
}

function Event({ deliveries }: { deliveries: readonly Delivery[] }) {
  const icon = !deliveries.some(isForCustomer) ? "bell" : deliveries.some(isMail) ? "mail" : "sms";
  return (
    <>
      <p className={styles.noticeHead}>
        <Icon name={icon} size={16} />
        {kindOf(...deliveries)}
      </p>
      <ul>
        {deliveries.map((delivery) => {
          const { who, text, remedy, tone } = outcomeOf(delivery);
          return (
            <li key={delivery.id}>
              <bdi>{who}</bdi>: <span className={styles[tone]}>{text}</span>
              {remedy && <span className={styles.remedy}>{remedy}</span>}
            </li>
          );
        })}
      </ul>
    </>
  );
}
