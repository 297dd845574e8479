/** Status of one test text, email, or push notification. */
import { useQuery } from "@tanstack/react-query";
import { Icon, type IconName } from "../../../ui/icon.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { timeOfDay } from "../../../ui/when.ts";
import { spendQuery } from "../data.ts";
import { Explained } from "../explained.tsx";
import { useWritten } from "../number.ts";
import type { Delivery } from "../types.ts";
import { arrivedAt, isMail, isPush, isText } from "../way.ts";
import { addressee, counted, price, STEP_WORDS, times } from "../words.ts";
import { Arrival, Unconfirmed } from "./arrival.tsx";
import styles from "./progress.module.css";
import { type Mark, stagesOf } from "./steps.ts";

const ICONS: Record<Mark, IconName | null> = {
  done: "check",
  now: null,
  ahead: null,
  failed: "close",
  unknown: "alert",
};

export function Result({ delivery, late }: { delivery: Delivery; late: boolean }) {
  const { recipient, step } = delivery;
  const at = arrivedAt(delivery);
  const written = useWritten();
  const byText = isText(delivery);
  const stages = isMail(delivery) ? null : stagesOf(delivery);
  return (
    <section className={styles.result} aria-label={addressee(delivery)}>
      <p className={styles.who}>
        <bdi>{addressee(delivery)}</bdi>
        {recipient && !isPush(delivery) && <span dir="ltr">{written(recipient.phone)}</span>}
      </p>
      {stages && (
        <ol className={styles.stages}>
          {stages.map(({ title, mark }) => {
            const icon = ICONS[mark];
            return (
              <li key={title} className={styles[mark]} aria-current={mark === "now" ? "step" : undefined}>
                <span className={styles.dot}>{icon && <Icon name={icon} size={14} />}</span>
                {title}
              </li>
            );
          })}
        </ol>
      )}
      {step === "delivered" && (
        <p className={styles.small}>
          Delivered at <time dateTime={at}>{timeOfDay(at)}</time>. <Cost delivery={delivery} />
        </p>
      )}
      {step === "delivered" && byText && <Unconfirmed recipientId={recipient?.id} />}
      {isMail(delivery) && <Mail delivery={delivery} />}
      {step === "sent" && late && byText && <Arrival recipientId={recipient?.id ?? null} />}
      {step === "sent" && late && isPush(delivery) && (
        <p className={styles.small}>
          No device has displayed this notification yet. Open My notifications on the device and send a test
          from there.
        </p>
      )}
      {step === "simulated" && <DryRun delivery={delivery} />}
      <Explained delivery={delivery} />
    </section>
  );
}

function Mail({ delivery: { step, updated_at, attempts } }: { delivery: Delivery }) {
  if (step === "sent")
    return (
      <p className={styles.small}>
        Sent at <time dateTime={updated_at}>{timeOfDay(updated_at)}</time>. If you don't see it, check your
        spam folder.
      </p>
    );
  const said = attempts.at(-1)?.status;
  return (
    <p className={styles.small}>
      {STEP_WORDS[step].title}.{said && ` Email server: ${said}`}
    </p>
  );
}

function DryRun({ delivery }: { delivery: Delivery }) {
  const text = delivery.attempts.at(-1)?.text;
  return (
    <Notice kind="warning">
      <p>
        <strong>{STEP_WORDS.simulated.title}.</strong> No SMS account is connected to this server. Here's what
        would have been sent:
      </p>
      {text && (
        <p className={styles.text}>
          <bdi>{text}</bdi>
        </p>
      )}
    </Notice>
  );
}

function Cost({ delivery: { attempts } }: { delivery: Delivery }) {
  const { data } = useQuery(spendQuery);
  const segments = attempts.reduce((sum, attempt) => sum + attempt.segments, 0);
  if (segments === 0) return null;
  const each = data?.price_per_segment;
  return (
    <>
      {counted(segments, "text")}
      {each && `, ${price(times(each, segments))}`}.
    </>
  );
}
