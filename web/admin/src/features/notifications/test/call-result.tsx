/** How a test call has ended. */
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
        <strong>{stepTitle(delivery)}.</strong> {step === "delivered" && "Calls reach this phone."}
        {reason === "no_key" &&
          (isDeaf
            ? "Pressing 1 does not work on this server. If you heard the call, all is well."
            : "Voicemail may have picked up. If the phone stayed silent, see “Save as contact” in their menu.")}
        {reason === "not_picked_up" && "If the phone stayed silent, see “Save as contact” in their menu."}
      </p>
      {!isUnanswered(delivery) && <Explained delivery={delivery} />}
    </section>
  );
}
