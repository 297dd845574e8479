/** One-line text delivery status, with a suggested fix if delivery is failing. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { Fold } from "../../../ui/fold.tsx";
import { healthQuery } from "../../health/queries.ts";
import { findingOf } from "../../health/words.ts";
import { latestDeliveriesQuery, sendersQuery } from "../data.ts";
import { took, when } from "../log/when.ts";
import type { Delivery, Recipient, Settings } from "../types.ts";
import { isForCustomer, isText } from "../way.ts";
import { reachOf } from "./reach.ts";
import styles from "./status.module.css";

interface Status {
  line: ReactNode;
  /** Extra help that doesn't fit on the line and isn't on the Health page. */
  remedy?: ReactNode;
}

const resting = (words: string): Status => ({ line: <Resting>{words}</Resting> });

export function useStatus(settings: Settings, recipients: readonly Recipient[]): Status {
  const reach = reachOf(settings, recipients, useQuery(sendersQuery).data);
  const trouble = useQuery(healthQuery).data?.words.find(({ part, remedy }) => part === "sms" && remedy);
  const { data, error } = useQuery(latestDeliveriesQuery);
  if (reach.by === "nothing") return resting(reach.words);
  if (trouble)
    return {
      line: (
        <Wrong what={findingOf(trouble.part, trouble).title}>
          {/* The Health page would only link back here. */}
          {trouble.code === "recipient_unreachable" ? (
            <Link to="/notifications" hash="people">
              How to fix
            </Link>
          ) : (
            <Link to="/health" hash="what-to-do">
              How to fix
            </Link>
          )}
        </Wrong>
      ),
    };
  if (reach.by === "mail") return resting(reach.words);
  if (data) return lastText(data.deliveries);
  return resting(error ? "Couldn't load delivery status. Reload the page." : "Checking delivery status…");
}

function lastText(deliveries: readonly Delivery[]): Status {
  if (deliveries.length === 0) return resting("No texts sent yet. Send a test to check delivery.");
  // A failed text to a customer's landline doesn't mean staff texts are failing.
  const texts = deliveries.filter((one) => !isForCustomer(one) && isText(one));
  const last = texts.find(({ step }) => step === "delivered" || step === "failed");
  if (!last) return resting("No recent texts are confirmed as delivered. Send a test to check delivery.");
  const who = <bdi>{last.recipient?.name ?? "a removed recipient"}</bdi>;
  const at = when(last.updated_at, Date.now());
  if (last.step === "failed")
    return {
      line: (
        <Wrong what="The last text wasn't delivered.">
          It was for {who} ({at}).
        </Wrong>
      ),
      remedy: (
        <Fold title="How to fix">
          <p>
            {last.explanation?.title} {last.explanation?.remedy ?? "Send a test."}
          </p>
        </Fold>
      ),
    };
  return {
    line: (
      <>
        <span className="dot" />
        Texts are working. The last one reached {who} in {took(last, "long")} ({at}).
      </>
    ),
  };
}

function Resting({ children }: { children: ReactNode }) {
  return (
    <>
      <span className="dot" data-off />
      {children}
    </>
  );
}

function Wrong({ what, children }: { what: string; children: ReactNode }) {
  return (
    <>
      <span className={styles.wrong}>
        <span className="dot" />
        {what}
      </span>{" "}
      {children}
    </>
  );
}
