/** A webhook's delivery log. */
import { useInfiniteQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Checkbox } from "../../ui/checkbox.tsx";
import { Notice } from "../../ui/notice.tsx";
import { useNow } from "../../ui/time.tsx";
import { due } from "../inbox/time.ts";
import { isOnItsWay, type Outgoing } from "./outgoing.ts";
import styles from "./page.module.css";
import { logQuery, readHooksAgain } from "./queries.ts";
import { SendAgain } from "./send-again.tsx";
import { eventName, fateOf } from "./words.ts";

function useLog(hook: string, onlyFailed: boolean, isOpen = false) {
  const log = useInfiniteQuery(logQuery(hook, onlyFailed, isOpen));
  return { log, calls: log.data?.pages.flatMap((page) => page.outgoing) };
}

export function HookLog({ hook }: { hook: string }) {
  const [onlyFailed, setOnlyFailed] = useState(false);
  const { log, calls } = useLog(hook, onlyFailed, true);
  const now = useNow();
  // A finished attempt can mark the webhook healthy or disable it.
  const ended = calls?.map(({ last_at }) => last_at ?? "").join("");
  useEffect(() => {
    if (ended) void readHooksAgain();
  }, [ended]);
  return (
    <div>
      <Checkbox label="Show failed only" checked={onlyFailed} onChange={setOnlyFailed} />
      {log.error && <Notice kind="bad">{log.error.message}</Notice>}
      {calls?.length === 0 && (
        <small>{onlyFailed ? "No failed deliveries" : "No deliveries"} in the last 30 days.</small>
      )}
      {calls && calls.length > 0 && (
        <ul className="lines" aria-label="Deliveries, newest first">
          {calls.map((call) => (
            <Call key={call.id} call={call} now={now} />
          ))}
        </ul>
      )}
      {log.hasNextPage && (
        <Button small busy={log.isFetchingNextPage} onClick={() => void log.fetchNextPage()}>
          Load more
        </Button>
      )}
    </div>
  );
}

function Call({ call, now }: { call: Outgoing; now: number }) {
  const { id, event, created_at, customer_name, state, last_error } = call;
  const what = `${due(created_at, now)} ${eventName(event)}`;
  return (
    <li className="flush">
      <span className={styles.what}>
        <span>
          {what}
          {customer_name && ", "}
          <bdi>{customer_name}</bdi> →{" "}
          <span className={state === "failed" ? styles.bad : undefined}>{fateOf(call, now)}</span>
        </span>
        {last_error && !isOnItsWay(call) && <small>{last_error}</small>}
      </span>
      {!isOnItsWay(call) && <SendAgain id={id} what={what} />}
    </li>
  );
}

/** The live region is always mounted, so screen readers announce the result. */
export function TestResult({ hook, test }: { hook: string; test: string | undefined }) {
  const call = useLog(hook, false).calls?.find(({ id }) => id === test);
  const now = useNow();
  return (
    <div role="status" className={call ? undefined : "unseen"}>
      {call?.state === "waiting" && <Notice>Sending test…</Notice>}
      {call?.state === "done" && <Notice kind="good">Test delivered: {fateOf(call, now)}.</Notice>}
      {call?.state === "failed" && <Notice kind="warning">Test failed. {call.last_error}</Notice>}
    </div>
  );
}
