/** A group's members, in rotation order. */
import { useId, useRef } from "react";
import { Badge } from "../../ui/badge.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Sortable } from "../../ui/sortable.tsx";
import { reordered } from "../../ui/sorting.ts";
import { obstacleWord } from "../notifications/recipients/obstacle.tsx";
import type { Recipient } from "../notifications/types.ts";
import styles from "./page.module.css";
import { changed } from "./rota.ts";
import type { Group } from "./types.ts";

export interface Editing {
  group: Group;
  recipients: readonly Recipient[];
  readOnly: boolean;
  /** A wall-clock timestamp. */
  now: number;
  onChange: (group: Group) => void;
}

export const nameOf = (id: string | undefined, recipients: readonly Recipient[]) =>
  recipients.find((one) => one.id === id)?.name ?? "Removed recipient";

export function Members({
  group,
  recipients,
  readOnly,
  now,
  onChange,
  error,
}: Editing & { error: string | undefined }) {
  const { members, turns } = group;
  const errorId = useId();
  const frame = useRef<HTMLDivElement>(null);
  const set = (next: string[]) => onChange(changed(group, { members: next }, now));
  // The clicked button unmounts, so move focus first.
  const setByButton = (next: string[]) => {
    frame.current?.focus({ preventScroll: true });
    set(next);
  };
  const others = recipients.filter(({ id }) => !members.includes(id));
  return (
    <div ref={frame} tabIndex={-1} role="group" aria-label="People" className={styles.stack}>
      {members.length > 0 && (
        <Sortable
          label={turns ? "Rotation order" : "Members"}
          items={members}
          keyOf={(id) => id}
          nameOf={(id) => nameOf(id, recipients)}
          onMove={
            readOnly || !turns ? undefined : (id, to) => set(reordered(members, members.indexOf(id), to))
          }
        >
          {(id) => {
            const person = recipients.find((one) => one.id === id);
            const obstacle = person && obstacleWord(person);
            return (
              <div className={styles.member}>
                <p>
                  <bdi>{nameOf(id, recipients)}</bdi>{" "}
                  {obstacle && <Badge tone={obstacle.tone}>{obstacle.word}</Badge>}
                </p>
                {!readOnly && (
                  <IconButton
                    icon="close"
                    label={`Remove ${nameOf(id, recipients)}`}
                    onClick={() => setByButton(members.filter((other) => other !== id))}
                  />
                )}
              </div>
            );
          }}
        </Sortable>
      )}
      {!readOnly && others.length > 0 && (
        <div className={styles.line}>
          {others.map(({ id, name }) => (
            <Button
              key={id}
              small
              look="quiet"
              icon="plus"
              aria-label={`Add ${name}`}
              aria-describedby={error && errorId}
              onClick={() => setByButton([...members, id])}
            >
              <bdi>{name}</bdi>
            </Button>
          ))}
        </div>
      )}
      {error && (
        <Notice kind="bad">
          <span id={errorId}>{error}</span>
        </Notice>
      )}
    </div>
  );
}
