/** Status of one test text, email, or push notification. */

import { formatPhone } from "@deskbell/core/phone.ts";
import { formatTimeWithSeconds } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { Icon, type IconName } from "../../../ui/icon.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { deliveredAt, isEmail, isPush, isText } from "../channel.ts";
import { DeliveryExplanation } from "../delivery-explanation.tsx";
import { usageQuery } from "../queries.ts";
import { formatPrice, multiplyMoney, pluralize, recipientLabel, STEP_LABELS } from "../strings.ts";
import type { Delivery } from "../types.ts";
import { ArrivalPrompt, ConfirmNumberPrompt } from "./confirm-prompts.tsx";
import styles from "./progress.module.css";
import { deliveryStages, type StageStatus } from "./stages.ts";

const ICONS: Record<StageStatus, IconName | null> = {
  done: "check",
  now: null,
  ahead: null,
  failed: "close",
  unknown: "alert",
};

export function DeliveryResult({ delivery, late }: { delivery: Delivery; late: boolean }) {
  const { recipient, step } = delivery;
  const at = deliveredAt(delivery);
  const byText = isText(delivery);
  const stages = isEmail(delivery) ? null : deliveryStages(delivery);

  return (
    <section className={styles.result} aria-label={recipientLabel(delivery)}>
      <p className={styles.recipient}>
        <bdi>{recipientLabel(delivery)}</bdi>
        {recipient && !isPush(delivery) && <span dir="ltr">{formatPhone(recipient.phone)}</span>}
      </p>
      {stages && (
        <ol className={`plain-list ${styles.stages}`}>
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
          Delivered at <time dateTime={at}>{formatTimeWithSeconds(at)}</time>. <Cost delivery={delivery} />
        </p>
      )}
      {step === "delivered" && byText && <ConfirmNumberPrompt recipientId={recipient?.id} />}
      {isEmail(delivery) && <EmailStatus delivery={delivery} />}
      {step === "sent" && late && byText && <ArrivalPrompt recipientId={recipient?.id ?? null} />}
      {step === "sent" && late && isPush(delivery) && (
        <p className={styles.small}>
          No device has displayed this notification yet. Open My notifications on the device and send a test
          from there.
        </p>
      )}
      {step === "simulated" && <DryRun delivery={delivery} />}
      <DeliveryExplanation delivery={delivery} />
    </section>
  );
}

function EmailStatus({ delivery: { step, updated_at, attempts } }: { delivery: Delivery }) {
  if (step === "sent") {
    return (
      <p className={styles.small}>
        Sent at <time dateTime={updated_at}>{formatTimeWithSeconds(updated_at)}</time>. If you don't see it,
        check your spam folder.
      </p>
    );
  }
  const serverResponse = attempts.at(-1)?.status;
  return (
    <p className={styles.small}>
      {STEP_LABELS[step].title}.{serverResponse && ` Email server: ${serverResponse}`}
    </p>
  );
}

function DryRun({ delivery }: { delivery: Delivery }) {
  const text = delivery.attempts.at(-1)?.text;
  return (
    <Notice kind="warning">
      <p>
        <strong>{STEP_LABELS.simulated.title}.</strong> No SMS account is connected to this server. Here's
        what would have been sent:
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
  const { data } = useQuery(usageQuery);
  const segments = attempts.reduce((sum, attempt) => sum + attempt.segments, 0);
  if (segments === 0) {
    return null;
  }
  const unitPrice = data?.price_per_segment;
  return (
    <>
      {pluralize(segments, "text")}
      {unitPrice && `, ${formatPrice(multiplyMoney(unitPrice, segments))}`}.
    </>
  );
}
