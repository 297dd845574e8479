/** A delivery log event that expands to show each recipient's status. */
import { Link } from "@tanstack/react-router";
import { Fragment, useState } from "react";
import { Fold } from "../../../ui/fold.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { exactly } from "../../../ui/when.ts";
import { useWritten } from "../number.ts";
import type { Delivery } from "../types.ts";
import { goesOutAt } from "../waiting.ts";
import { alertsFirst, arrivedAt, isCall, isMail, isPush, isText, isUnanswered } from "../way.ts";
import { addressee, stepTitle } from "../words.ts";
import { Details } from "./details.tsx";
import { type LogEvent, missedOf, outcomeOf, titleOf } from "./events.ts";
import styles from "./row.module.css";
import { Settle } from "./settle.tsx";
import { when } from "./when.ts";

export function EventRow({ event }: { event: LogEvent }) {
  const [open, setOpen] = useState(false);
  const written = useWritten();
  const [{ created_at }] = event;
  return (
    <li className={styles.event}>
      <button type="button" className={styles.head} aria-expanded={open} onClick={() => setOpen(!open)}>
        <time dateTime={created_at} title={exactly(created_at)}>
          {when(created_at, Date.now())}
        </time>
        <span className={styles.words}>
          <bdi>{written(titleOf(event))}</bdi>
          <span className={missedOf(event).length > 0 ? styles.missed : undefined}>
            {outcomeOf(event, Date.now())}
          </span>
        </span>
        <Icon name="next" size={16} />
      </button>
      {open && <People event={event} />}
    </li>
  );
}

const sortedAs = (one: Delivery) => (isPush(one) ? (one.recipient?.name ?? "") : addressee(one));

function People({ event }: { event: LogEvent }) {
  const missed = missedOf(event);
  const deliveries = alertsFirst(event.toSorted((a, b) => sortedAs(a).localeCompare(sortedAs(b))));
  const isBehindAlert = (text: Delivery) =>
    isText(text) && event.some((one) => isPush(one) && one.recipient?.id === text.recipient?.id);
  const chat = event.find(({ conversation_id }) => conversation_id)?.conversation_id;
  return (
    <div className={styles.body}>
      <dl className={styles.people}>
        {deliveries.map((delivery) => (
          <Fragment key={delivery.id}>
            <dt>
              {isBehindAlert(delivery) && "Text · "}
              <bdi>{addressee(delivery)}</bdi>
            </dt>
            <dd>
              <Happened delivery={delivery} isMissed={missed.includes(delivery)} />
              <Settle delivery={delivery} />
            </dd>
          </Fragment>
        ))}
      </dl>
      <div className={styles.ways}>
        {chat && (
          <Link to="/inbox/$id" params={{ id: chat }}>
            Open chat
          </Link>
        )}
        <Fold title="Details">
          {deliveries.map((delivery) => (
            <Details key={delivery.id} delivery={delivery} />
          ))}
        </Fold>
      </div>
    </div>
  );
}

function Happened({ delivery, isMissed }: { delivery: Delivery; isMissed: boolean }) {
  const explanation = isUnanswered(delivery) ? null : delivery.explanation;
  const fallback =
    isMissed && !explanation ? "Call them and check their phone number or email address." : null;
  const remedy = explanation?.is_routine ? null : (explanation?.remedy ?? fallback);
  return (
    <>
      <p className={isMissed ? styles.missed : undefined}>
        {stepWords(delivery)}
        {explanation && `: ${explanation.title}`}
      </p>
      {remedy && <p className={isMissed ? styles.remedy : undefined}>{remedy}</p>}
    </>
  );
}

function stepWords(delivery: Delivery): string {
  const { step, updated_at } = delivery;
  const later = goesOutAt(delivery);
  if (later) return `Scheduled for ${when(later, Date.now())}`;
  if (isPush(delivery) && step === "delivered") return `Delivered ${when(arrivedAt(delivery), Date.now())}`;
  if (isPush(delivery) && step === "sent") return `Sent ${when(updated_at, Date.now())}, not displayed yet`;
  if (step === "not_sent" && !isPush(delivery) && !isCall(delivery))
    return isMail(delivery) ? "Email not sent" : "Text not sent";
  const title = stepTitle(delivery);
  return step === "delivered" || step === "sent" ? `${title} ${when(updated_at, Date.now())}` : title;
}
