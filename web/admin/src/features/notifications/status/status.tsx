/** One-line text delivery status, with a suggested fix if delivery is failing. */

import { formatLogTime } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { Disclosure } from "../../../ui/disclosure.tsx";
import { healthQuery } from "../../health/queries.ts";
import { isForCustomer, isText } from "../channel.ts";
import { formatLatency } from "../log/format.ts";
import { latestDeliveriesQuery, sendersQuery } from "../queries.ts";
import type { Delivery, Recipient, Settings } from "../types.ts";
import { getReachability } from "./staff-reachability.ts";
import styles from "./status.module.css";

interface Status {
  line: ReactNode;
  /** Extra help that doesn't fit on the line and isn't on the Health page. */
  remedy?: ReactNode;
}

const idleStatus = (message: string): Status => ({ line: <IdleLine>{message}</IdleLine> });

export function useStatus(settings: Settings, recipients: readonly Recipient[]): Status {
  const reachability = getReachability(settings, recipients, useQuery(sendersQuery).data);
  const problem = useQuery(healthQuery).data?.words.find(
    ({ part, remedy, code }) => part === "sms" && remedy && code !== "terms_missing",
  );
  const { data, error } = useQuery(latestDeliveriesQuery);

  if (reachability.by === "nothing") {
    return idleStatus(reachability.message);
  }
  if (problem) {
    return {
      line: (
        <ErrorLine title={problem.title}>
          {/* The Health page would only link back here. */}
          {problem.code === "recipient_unreachable" ? (
            <Link to="/notifications" hash="people">
              How to fix
            </Link>
          ) : (
            <Link to="/health" hash="what-to-do">
              How to fix
            </Link>
          )}
        </ErrorLine>
      ),
    };
  }
  if (reachability.by === "mail") {
    return idleStatus(reachability.message);
  }

  if (data) {
    return lastTextStatus(data.deliveries);
  }
  return idleStatus(error ? "Couldn't load delivery status. Reload the page." : "Checking delivery status…");
}

function lastTextStatus(deliveries: readonly Delivery[]): Status {
  if (deliveries.length === 0) {
    return idleStatus("No texts sent yet. Send a test to check delivery.");
  }

  // A failed text to a customer's landline doesn't mean staff texts are failing.
  const texts = deliveries.filter((delivery) => !isForCustomer(delivery) && isText(delivery));
  const last = texts.find(({ step }) => step === "delivered" || step === "failed");
  if (!last) {
    return idleStatus("No recent texts are confirmed as delivered. Send a test to check delivery.");
  }

  const who = <bdi>{last.recipient?.name ?? "a removed recipient"}</bdi>;
  const at = formatLogTime(last.updated_at, Date.now());
  if (last.step === "failed") {
    return {
      line: (
        <ErrorLine title="The last text wasn't delivered.">
          It was for {who} ({at}).
        </ErrorLine>
      ),
      remedy: (
        <Disclosure title="How to fix">
          <p>
            {last.explanation?.title} {last.explanation?.remedy ?? "Send a test."}
          </p>
        </Disclosure>
      ),
    };
  }

  return {
    line: (
      <>
        <span className="dot" />
        Texts are working. The last one reached {who} in {formatLatency(last, "long")} ({at}).
      </>
    ),
  };
}

function IdleLine({ children }: { children: ReactNode }) {
  return (
    <>
      <span className="dot" data-off />
      {children}
    </>
  );
}

function ErrorLine({ title, children }: { title: string; children: ReactNode }) {
  return (
    <>
      <span className={styles.problem}>
        <span className="dot" />
        {title}
      </span>{" "}
      {children}
    </>
  );
}
