/** Lists events that failed processing, so an administrator can retry or dismiss them. */

import type { Schemas } from "@deskbell/api-client/admin";
import { Problem } from "@deskbell/core/api/problem.ts";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { api } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { Button } from "../../ui/button.tsx";
import { OperatorDetails } from "../../ui/disclosure.tsx";
import { Notice } from "../../ui/notice.tsx";
import { TimeAgo } from "../../ui/relative-time.tsx";
import { Section } from "../../ui/section.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import { getKindInfo } from "../notifications/notice-kinds.ts";
import type { NotificationKind } from "../notifications/types.ts";
import styles from "./page.module.css";
import { deadLettersQuery, healthQuery } from "./queries.ts";
import { formatBytes } from "./strings.ts";

type DeadLetter = Schemas["DeadLetter"];

const eventTitle = (name: string) => getKindInfo(name as NotificationKind)?.title ?? "Event";

/** `expected` is the count from the health check. The list refetches when it changes. */
export function DeadLetters({ expected }: { expected: number }) {
  const { data, error } = useQuery(deadLettersQuery);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new count is the reason to read
  useEffect(() => void queryClient.invalidateQueries(deadLettersQuery), [expected]);

  const letters = data?.dead_letters ?? [];
  if (letters.length === 0 && !error) {
    return null;
  }

  return (
    <Section
      title="Failed events"
      anchor="set-aside"
      text="Your team may not have been notified about these events. Fix the cause and retry, or dismiss them."
    >
      {error && <Notice kind="bad">{error.message}</Notice>}
      <ul className="lines">
        {letters.map((letter) => (
          <DeadLetterRow key={letter.id} letter={letter} />
        ))}
      </ul>
    </Section>
  );
}

function DeadLetterRow({ letter }: { letter: DeadLetter }) {
  const { name, reason, size_bytes, received_at } = letter;
  return (
    <li className={styles.deadLetter}>
      <div className={styles.text}>
        <p>
          {eventTitle(name)}{" "}
          <small>
            <TimeAgo at={received_at} />
          </small>
        </p>
        <OperatorDetails>
          {name}, {formatBytes(size_bytes)}: {reason}
        </OperatorDetails>
      </div>
      <div className={`${styles.actions} flush`}>
        {letter.event_id && <ReplayButton letter={letter} />}
        <DismissButton letter={letter} />
      </div>
    </li>
  );
}

const refetch = () =>
  Promise.all([queryClient.invalidateQueries(deadLettersQuery), queryClient.invalidateQueries(healthQuery)]);

function DismissButton({ letter: { id, name } }: { letter: DeadLetter }) {
  const dismiss = useMutation({
    mutationFn: () => api.DELETE("/api/v1/dead-letters/{id}", { params: { path: { id } } }),
    onError: (error) => toastError("Couldn't dismiss the event", error),
    onSettled: refetch,
  });
  return (
    <Button variant="gray" busy={dismiss.isPending} onClick={() => dismiss.mutate()}>
      Dismiss <span className="unseen">{eventTitle(name)}</span>
    </Button>
  );
}

function ReplayButton({ letter: { id, name } }: { letter: DeadLetter }) {
  const replay = useMutation({
    mutationFn: () => api.POST("/api/v1/dead-letters/{id}/replay", { params: { path: { id } } }),
    onSuccess: () => toast({ title: "Retrying event", text: "If it fails again, it'll reappear here." }),
    onError: (error) =>
      Problem.is(error, "already_replayed")
        ? toast({ title: "Someone already retried this event" })
        : toastError("Couldn't retry the event", error),
    onSettled: refetch,
  });
  return (
    <Button busy={replay.isPending} onClick={() => replay.mutate()}>
      Retry <span className="unseen">{eventTitle(name)}</span>
    </Button>
  );
}
