/** The outcome of a test call. */
import { formatPhone } from "@deskbell/core/phone.ts";
import { useQuery } from "@tanstack/react-query";
import { routingQuery } from "../../on-call/queries.ts";
import { isUnanswered } from "../channel.ts";
import { DeliveryExplanation } from "../delivery-explanation.tsx";
import { recipientLabel, stepTitle } from "../strings.ts";
import type { Delivery } from "../types.ts";
import styles from "./progress.module.css";

export function CallResult({ delivery }: { delivery: Delivery }) {
  const { recipient, step, reason } = delivery;
  const lacksKeypressSupport = useQuery(routingQuery).data?.hears_keys === false;

  return (
    <section className={styles.result} aria-label={recipientLabel(delivery)}>
      <p className={styles.recipient}>
        <bdi>{recipientLabel(delivery)}</bdi>
        {recipient && <span dir="ltr">{formatPhone(recipient.phone)}</span>}
      </p>
      <p>
        <strong>{stepTitle(delivery)}.</strong> {step === "delivered" && "This phone can receive calls."}
        {reason === "no_key" &&
          (lacksKeypressSupport
            ? "Pressing 1 isn't set up on this server. If you heard the call, the test worked."
            : "The call may have gone to voicemail. If the phone didn't ring, choose “Save as contact” from the recipient's menu.")}
        {reason === "not_picked_up" &&
          "If the phone didn't ring, choose “Save as contact” from the recipient's menu."}
      </p>
      {!isUnanswered(delivery) && <DeliveryExplanation delivery={delivery} />}
    </section>
  );
}
