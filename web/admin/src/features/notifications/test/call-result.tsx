/** The outcome of a test call. */
import { useQuery } from "@tanstack/react-query";
import { routingQuery } from "../../duty/data.ts";
import { Explained } from "../explained.tsx";
import { useWritten } from "../number.ts";
import type { Delivery } from "../types.ts";
import { isUnanswered } from "../way.ts";
import { addressee, stepTitle } from "../words.ts";
import styles from "./progress.module.css";

export function CallResult({ delivery }: { delivery: Delivery }) {
  const { recipient, step, reason } = delivery;
  const written = useWritten();
  const isDeaf = useQuery(routingQuery).data?.hears_keys === false;
  return (
    <section className={styles.result} aria-label={addressee(delivery)}>
      <p className={styles.who}>
        <bdi>{addressee(delivery)}</bdi>
        {recipient && <span dir="ltr">{written(recipient.phone)}</span>}
      </p>
      <p>
        <strong>{stepTitle(delivery)}.</strong> {step === "delivered" && "This phone can receive calls."}
        {reason === "no_key" &&
          (isDeaf
            ? "Pressing 1 isn't set up on this server. If you heard the call, the test worked."
            : "The call may have gone to voicemail. If the phone didn't ring, choose “Save as contact” from the recipient's menu.")}
        {reason === "not_picked_up" &&
          "If the phone didn't ring, choose “Save as contact” from the recipient's menu."}
      </p>
      {!isUnanswered(delivery) && <Explained delivery={delivery} />}
    </section>
  );
}
