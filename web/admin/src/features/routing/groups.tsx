/** Routing groups, matched by page or keyword. */
import { useRef, useState } from "react";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { TagInput } from "../../ui/tag-input.tsx";
import { AdvancedSection } from "./advanced-section.tsx";
import type { RoutingSectionProps } from "./form.tsx";
import styles from "./page.module.css";
import { defaultGroup, newGroup } from "./rotation.ts";
import { GroupRotation } from "./rotation-section.tsx";
import type { Group } from "./types.ts";

const GROUPS_MAX = 10;

export function GroupsSection(props: RoutingSectionProps) {
  const { value, set, errors, recipients, readOnly } = props;
  const { groups } = value;
  const [addedId, setAddedId] = useState<string>();
  const intro = useRef<HTMLParagraphElement>(null);

  const add = () => {
    const added = newGroup("", []);
    setAddedId(added.id);
    set({ groups: [...(groups.length > 0 ? groups : [defaultGroup(recipients)]), added] });
  };

  const remove = (group: Group) => {
    intro.current?.focus();
    const remaining = groups.filter((other) => other !== group);
    const [first] = remaining;
    if (!first || remaining.length > 1) {
      return set({ groups: remaining });
    }

    const includesEveryone = !first.turns && recipients.every(({ id }) => first.members.includes(id));
    // A sole group's fields are hidden, so they must be valid.
    set({
      groups: includesEveryone
        ? []
        : [{ ...first, name: first.name.trim() || "General", pages: [], words: [] }],
    });
  };

  return (
    <AdvancedSection
      title={groups.length > 1 ? `Groups: ${groups.length}` : "Groups"}
      anchor="groups"
      forceOpen={groups.length > 1 && Object.keys(errors).some((path) => path.startsWith("groups/"))}
    >
      <p ref={intro} tabIndex={-1} className={styles.soft}>
        Route chats to groups, like plumbers and electricians, each with its own members and rotation. New
        chats are matched by page first, then by keyword, in the order groups are listed. Chats with no match
        go to the first group.
      </p>
      {groups.length > 1 &&
        groups.map((group, index) => (
          <div
            key={group.id}
            role="group"
            aria-label={group.name || "New group"}
            className={`${styles.stack} ${styles.group}`}
          >
            <GroupFields {...props} group={group} index={index} isNew={group.id === addedId} />
            {index > 0 && <GroupRotation {...props} index={index} />}
            {!readOnly && (
              <div>
                <Button small variant="quiet" icon="trash" onClick={() => remove(group)}>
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
    </AdvancedSection>
  );
}

function GroupFields({
  value,
  set,
  errors,
  readOnly,
  group,
  index,
  isNew,
}: RoutingSectionProps & { group: Group; index: number; isNew: boolean }) {
  const change = (next: Partial<Group>) => set({ groups: value.groups.with(index, { ...group, ...next }) });
  return (
    <>
      <TextField
        label="Name"
        hint={
          index === 0 &&
          "This group also gets chats that don't match any other. Manage its members under On-call rotation."
        }
        required
        autoComplete="off"
        autoFocus={isNew}
        maxLength={40}
        readOnly={readOnly}
        value={group.name}
        error={errors[`groups/${index}/name`]}
        onChange={({ target }) => change({ name: target.value })}
      />
      <TagInput
        label="Pages"
        hint="Matches chats from pages that start with one of these paths, like /electric."
        maxChars={200}
        disabled={readOnly}
        tags={group.pages ?? []}
        error={errors[`groups/${index}/pages`]}
        onChange={(pages) => change({ pages })}
      />
      <TagInput
        label="Keywords"
        hint="Matches chats with one of these keywords in the first message, like “outlet” or “breaker.”"
        maxChars={60}
        disabled={readOnly}
        tags={group.words ?? []}
        error={errors[`groups/${index}/words`]}
        onChange={(words) => change({ words })}
      />
    </>
  );
}
