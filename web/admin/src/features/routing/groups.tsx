/** Routing groups, matched by page or keyword. */
import { useRef, useState } from "react";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { Words } from "../../ui/words.tsx";
import type { Part } from "./form.tsx";
import styles from "./page.module.css";
import { Rare } from "./rare.tsx";
import { firstGroup, newGroup } from "./rota.ts";
import { GroupTurns } from "./taking-turns.tsx";
import type { Group } from "./types.ts";

const GROUPS_MAX = 10;

export function Groups(part: Part) {
  const { value, set, faults, recipients, readOnly } = part;
  const { groups } = value;
  const [addedId, setAddedId] = useState<string>();
  const intro = useRef<HTMLParagraphElement>(null);
  const add = () => {
    const added = newGroup("", []);
    setAddedId(added.id);
    set({ groups: [...(groups.length > 0 ? groups : [firstGroup(recipients)]), added] });
  };
  const remove = (group: Group) => {
    intro.current?.focus();
    const left = groups.filter((other) => other !== group);
    const [first] = left;
    if (!first || left.length > 1) return set({ groups: left });
    const isEverybody = !first.turns && recipients.every(({ id }) => first.members.includes(id));
    // A sole group's fields are hidden, so they must be valid.
    set({
      groups: isEverybody ? [] : [{ ...first, name: first.name.trim() || "General", pages: [], words: [] }],
    });
  };
  return (
    <Rare
      title={groups.length > 1 ? `Groups: ${groups.length}` : "Groups"}
      anchor="groups"
      needed={groups.length > 1 && Object.keys(faults).some((path) => path.startsWith("groups/"))}
    >
      <p ref={intro} tabIndex={-1} className={styles.soft}>
        Route chats to groups, like plumbers and electricians, each with its own members and rotation. New
        chats are matched by page first, then by keyword, in the order groups are listed. Chats with no match
        go to the first group.
      </p>
      {groups.length > 1 &&
        groups.map((group, place) => (
          <div
            key={group.id}
            role="group"
            aria-label={group.name || "New group"}
            className={`${styles.stack} ${styles.group}`}
          >
            <Fields {...part} group={group} place={place} isNew={group.id === addedId} />
            {place > 0 && <GroupTurns {...part} place={place} />}
            {!readOnly && (
              <div>
                <Button small look="quiet" icon="trash" onClick={() => remove(group)}>
                  Remove group
                </Button>
              </div>
            )}
          </div>
        ))}
      {!readOnly && recipients.length > 0 && groups.length < GROUPS_MAX && (
        <div>
          <Button small icon="plus" onClick={add}>
            Add a group
          </Button>
        </div>
      )}
    </Rare>
  );
}

function Fields({
  value,
  set,
  faults,
  readOnly,
  group,
  place,
  isNew,
}: Part & { group: Group; place: number; isNew: boolean }) {
  const change = (next: Partial<Group>) => set({ groups: value.groups.with(place, { ...group, ...next }) });
  return (
    <>
      <TextField
        label="Name"
        hint={
          place === 0 &&
          "This group also gets chats that don't match any other. Manage its members under On-call rotation."
        }
        required
        autoComplete="off"
        autoFocus={isNew}
        maxLength={40}
        readOnly={readOnly}
        value={group.name}
        error={faults[`groups/${place}/name`]}
        onChange={({ target }) => change({ name: target.value })}
      />
      <Words
        label="Pages"
        hint="Matches chats from pages that start with one of these paths, like /electric."
        maxChars={200}
        disabled={readOnly}
        words={group.pages ?? []}
        error={faults[`groups/${place}/pages`]}
        onChange={(pages) => change({ pages })}
      />
      <Words
        label="Keywords"
        hint="Matches chats with one of these keywords in the first message, like “outlet” or “breaker.”"
        maxChars={60}
        disabled={readOnly}
        words={group.words ?? []}
        error={faults[`groups/${place}/words`]}
        onChange={(words) => change({ words })}
      />
    </>
  );
}
