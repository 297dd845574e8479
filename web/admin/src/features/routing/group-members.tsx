/** A group's members, in rotation order. */
import { useId, useRef } from "react";
import { Badge } from "../../ui/badge.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { moveItem } from "../../ui/reorder.ts";
import { Sortable } from "../../ui/sortable.tsx";
import { warningBadge } from "../notifications/recipients/recipient-warning.tsx";
import type { Recipient } from "../notifications/types.ts";
import styles from "./page.module.css";
import { updateGroup } from "./rotation.ts";
import type { Group } from "./types.ts";

export interface GroupEditorProps {
  group: Group;
  recipients: readonly Recipient[];
  readOnly: boolean;
  /** A wall-clock timestamp. */
  now: number;
  onChange: (group: Group) => void;
}

export const recipientName = (id: string | undefined, recipients: readonly Recipient[]) =>
  recipients.find((recipient) => recipient.id === id)?.name ?? "Removed recipient";

export function GroupMembers({
  group,
  recipients,
  readOnly,
  now,
  onChange,
  error,
}: GroupEditorProps & { error: string | undefined }) {
  const { members, turns } = group;
  const errorId = useId();
  const container = useRef<HTMLDivElement>(null);

  const set = (next: string[]) => onChange(updateGroup(group, { members: next }, now));
  // The clicked button unmounts, so move focus first.
  const setAndRefocus = (next: string[]) => {
    container.current?.focus({ preventScroll: true });
    set(next);
  };

  const others = recipients.filter(({ id }) => !members.includes(id));
  return (
    <div ref={container} tabIndex={-1} role="group" aria-label="People" className={styles.stack}>
      {members.length > 0 && (
        <Sortable
          label={turns ? "Rotation order" : "Members"}
          items={members}
          keyOf={(id) => id}
          nameOf={(id) => recipientName(id, recipients)}
          onMove={
            readOnly || !turns ? undefined : (id, to) => set(moveItem(members, members.indexOf(id), to))
          }
        >
          {(id) => {
            const person = recipients.find((recipient) => recipient.id === id);
            const warning = person && warningBadge(person);
            return (
              <div className={styles.member}>
                <p>
                  <bdi>{recipientName(id, recipients)}</bdi>{" "}
                  {warning && <Badge tone={warning.tone}>{warning.label}</Badge>}
                </p>
                {!readOnly && (
                  <IconButton
                    icon="close"
                    label={`Remove ${recipientName(id, recipients)}`}
                    onClick={() => setAndRefocus(members.filter((other) => other !== id))}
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
              variant="quiet"
              icon="plus"
              aria-label={`Add ${name}`}
              aria-describedby={error && errorId}
              onClick={() => setAndRefocus([...members, id])}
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
