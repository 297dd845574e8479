/** The on-call rotation of the first group. */
import { Link } from "@tanstack/react-router";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { useNow } from "../../ui/time.tsx";
import { same } from "../notifications/settings/merge.ts";
import { isTexted } from "../notifications/way.ts";
import type { Part } from "./form.tsx";
import { Members } from "./members.tsx";
import styles from "./page.module.css";
import { firstGroup, takingTurns } from "./rota.ts";
import { TurnFields } from "./turn-fields.tsx";
import type { Group } from "./types.ts";
import { wallClock } from "./wall-clock.ts";

export function TakingTurns(part: Part) {
  const [first, ...further] = part.value.groups;
  return (
    <Section
      title="On-call rotation"
      anchor="turns"
      text={
        first &&
        further.length > 0 && (
          <>
            Applies to <bdi className={styles.name}>{first.name}</bdi>. Manage other rotations under Groups.
          </>
        )
      }
    >
      <div className={styles.stack}>
        <GroupTurns {...part} place={0} />
        {!part.stored.time_zone && part.value.groups.some(({ turns }) => turns) && (
          <Notice kind="warning">
            Shift times are in UTC because your business doesn't have a time zone yet.{" "}
            <Link to="/business" hash="business">
              Set time zone
            </Link>
          </Notice>
        )}
      </div>
    </Section>
  );
}

/** A group's members and rotation. With no groups, everyone is notified. */
export function GroupTurns({
  stored,
  value,
  set,
  faults,
  recipients,
  readOnly,
  place,
}: Part & { place: number }) {
  const now = wallClock(useNow(), stored.time_zone ?? "UTC");
  const { groups } = value;
  const group = groups[place];
  const isOnly = groups.length <= 1;
  const onChange = (next: Group) => set({ groups: group ? groups.with(place, next) : [next] });
  const turns = group?.turns;
  const toggle = () => {
    const reachable = recipients.filter((one) => isTexted(one) || (one.verified && one.has_device));
    const members = reachable.length > 1 ? reachable : recipients;
    if (!turns) onChange(takingTurns(group ?? firstGroup(members), now));
    else set({ groups: isOnly ? [] : groups.with(place, { ...group, turns: null }) });
  };
  const saved = stored.routing.groups.find(({ id }) => id === group?.id);
  const editing = { recipients, readOnly, now, onChange };
  return (
    <>
      <div className={styles.line}>
        <p>
          {!group && <b>Everyone is notified at the same time.</b>}
          {group &&
            (turns ? "The person on call is notified first." : "These people are notified at the same time.")}
        </p>
        {/* One button for both states, so it keeps focus. */}
        {!readOnly && (group || recipients.length > 1) && (
          <Button small onClick={toggle}>
            {turns ? `Notify ${isOnly ? "everyone" : "all members"} instead` : "Set up rotation"}
          </Button>
        )}
        {!readOnly && group && !turns && isOnly && (
          <Button small onClick={() => set({ groups: [] })}>
            Notify everyone instead
          </Button>
        )}
      </div>
      {!group && !readOnly && recipients.length < 2 && (
        <p className={styles.soft}>
          A rotation needs at least two people.{" "}
          <Link to="/notifications" hash="people">
            Add a phone number
          </Link>
        </p>
      )}
      {group && <Members {...editing} group={group} error={faults[`groups/${place}/members`]} />}
      {turns && (
        <TurnFields
          {...editing}
          group={group}
          turns={turns}
          zone={stored.time_zone}
          isChanged={!same([saved?.turns, saved?.members], [turns, group.members])}
          timeError={faults[`groups/${place}/turns/at`]}
        />
      )}
    </>
  );
}
