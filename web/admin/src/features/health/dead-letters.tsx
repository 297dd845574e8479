/** Lists events that failed processing, so an administrator can retry or dismiss them. */

import type { Schemas } from "@deskbell/api-client/admin";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { api } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { queries } from "../../app/queries.ts";
import { Button } from "../../ui/button.tsx";
import { ForTheServer } from "../../ui/fold.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { Ago } from "../../ui/time.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import { kindNamed } from "../notifications/kinds.ts";
import type { NoticeKind } from "../notifications/types.ts";
import styles from "./page.module.css";
import { deadLettersQuery, healthQuery } from "./queries.ts";
import { size } from "./words.ts";

type Letter = Schemas["DeadLetter"];

const titleOf = (name: string) => kindNamed(name as NoticeKind)?.title ?? "Event";

/** `expected` is the count from the health check. The list refetches when it changes. */
export function DeadLetters({ expected }: { expected: number }) {
  const { data, error } = useQuery(deadLettersQuery);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new count is the reason to read
  useEffect(() => void queries.invalidateQueries(deadLettersQuery), [expected]);
  const letters = data?.dead_letters ?? [];
  if (letters.length === 0 && !error) return null;
  return (
    <Section
      title="Failed events"
      anchor="set-aside"
      text="Your team may not have been notified about these events. Fix the cause and retry, or dismiss them."
    >
      {error && <Notice kind="bad">{error.message}</Notice>}
      <ul className="lines">
        {letters.map((letter) => (
          <Row key={letter.id} letter={letter} />
        ))}
      </ul>
    </Section>
  );
}

function Row({ letter }: { letter: Letter }) {
  const { name, reason, size_bytes, received_at } = letter;
  return (
    <li className={styles.letter}>
      <div className={styles.words}>
        <p>
          {titleOf(name)}{" "}
          <small>
            <Ago at={received_at} />
          </small>
        </p>
        <ForTheServer>
          {name}, {size(size_bytes)}: {reason}
        </ForTheServer>
      </div>
      <div className={`${styles.ways} flush`}>
        <Replay letter={letter} />
        <Dismiss letter={letter} />
      </div>
    </li>
  );
}

const readAgain = () =>
  Promise.all([queries.invalidateQueries(deadLettersQuery), queries.invalidateQueries(healthQuery)]);

function Dismiss({ letter: { id, name } }: { letter: Letter }) {
  const dismiss = useMutation({
    mutationFn: () => api.DELETE("/api/v1/dead-letters/{id}", { params: { path: { id } } }),
    onError: (error) => toastError("Couldn't dismiss the event", error),
    onSettled: readAgain,
  });
  return (
    <Button look="grey" busy={dismiss.isPending} onClick={() => dismiss.mutate()}>
      Dismiss <span className="unseen">{titleOf(name)}</span>
    </Button>
  );
}

function Replay({ letter: { id, name } }: { letter: Letter }) {
  const replay = useMutation({
    mutationFn: () => api.POST("/api/v1/dead-letters/{id}/replay", { params: { path: { id } } }),
    onSuccess: () => toast({ title: "Retrying event", text: "If it fails again, it'll reappear here." }),
    onError: (error) =>
      Problem.is(error, "already_replayed")
        ? toast({ title: "Someone already retried this event" })
        : toastError("Couldn't retry the event", error),
    onSettled: readAgain,
  });
  return (
    <Button busy={replay.isPending} onClick={() => replay.mutate()}>
      Retry <span className="unseen">{titleOf(name)}</span>
    </Button>
  );
}
