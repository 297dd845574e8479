/** The on-call rotation of the first group. */
import { Link } from "@tanstack/react-router";
import { isEqual } from "../../settings/merge.ts";
import { BusinessClock } from "../../time/business-clock.ts";
import { useNow } from "../../time/use-now.ts";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { receivesTexts } from "../notifications/channel.ts";
import type { RoutingSectionProps } from "./form.tsx";
import { GroupMembers } from "./group-members.tsx";
import { OfficeMembers } from "./office-members.tsx";
import styles from "./page.module.css";
import { defaultGroup, withDefaultRotation } from "./rotation.ts";
import { ShiftFields } from "./shift-fields.tsx";
import type { Group } from "./types.ts";

export function RotationSection(props: RoutingSectionProps) {
  const [first, ...others] = props.value.groups;
  return (
    <Section
      title="On-call rotation"
      anchor="turns"
      text={
        first &&
        others.length > 0 && (
          <>
            Applies to <bdi className={styles.name}>{first.name}</bdi>. Manage other rotations under Groups.
          </>
        )
      }
    >
      <div className={styles.stack}>
        <GroupRotation {...props} index={0} />
        {!props.stored.time_zone && props.value.groups.some(({ turns }) => turns) && (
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
export function GroupRotation({
  stored,
  value,
  set,
  errors,
  recipients,
  readOnly,
  index,
}: RoutingSectionProps & { index: number }) {
  const now = new BusinessClock(stored.time_zone).toWallClock(useNow());
  const { groups } = value;
  const group = groups[index];
  const isOnlyGroup = groups.length <= 1;
  const onChange = (next: Group) => set({ groups: group ? groups.with(index, next) : [next] });
  const turns = group?.turns;

  const toggle = () => {
    const reachable = recipients.filter(
      (recipient) => receivesTexts(recipient) || (recipient.verified && recipient.has_device),
    );
    const members = reachable.length > 0 ? reachable : recipients;

    if (!turns) {
      onChange(withDefaultRotation(group ?? defaultGroup(members), now));
    } else {
      set({ groups: isOnlyGroup ? [] : groups.with(index, { ...group, turns: null }) });
    }
  };

  const saved = stored.routing.groups.find(({ id }) => id === group?.id);
  const editorProps = { recipients, readOnly, now, onChange };

  return (
    <>
      <div className={styles.line}>
        <p>
          {!group && <b>Everyone is notified at the same time.</b>}
          {group && describeGroup(group, stored.has_business_hours)}
        </p>
        {/* One button for both states, so it keeps focus. */}
        {!readOnly && (group || recipients.length > 0) && (
          <Button small onClick={toggle}>
            {turns ? `Notify ${isOnlyGroup ? "everyone" : "all members"} instead` : "Set up rotation"}
          </Button>
        )}
        {!readOnly && group && !turns && isOnlyGroup && (
          <Button small onClick={() => set({ groups: [] })}>
            Notify everyone instead
          </Button>
        )}
      </div>
      {!group && !readOnly && recipients.length === 0 && (
        <p className={styles.soft}>
          A rotation needs at least one person.{" "}
          <Link to="/notifications" hash="people">
            Add a phone number
          </Link>
        </p>
      )}
      {group && <GroupMembers {...editorProps} group={group} error={errors[`groups/${index}/members`]} />}
      {turns && (
        <ShiftFields
          {...editorProps}
          group={group}
          turns={turns}
          zone={stored.time_zone}
          isChanged={!isEqual([saved?.turns, saved?.members], [turns, group.members])}
          timeError={errors[`groups/${index}/turns/at`]}
        />
      )}
      {turns && recipients.length > 1 && (
        <OfficeMembers
          {...editorProps}
          group={group}
          hasBusinessHours={stored.has_business_hours}
          error={errors[`groups/${index}/business_hours_members`]}
        />
      )}
    </>
  );
}

function describeGroup(
  { turns, business_hours_members: office = [] }: Group,
  hasBusinessHours: boolean,
): string {
  if (!turns) {
    return "These people are notified at the same time.";
  }
  return hasBusinessHours && office.length > 0
    ? "After hours, the person on call is notified first."
    : "The person on call is notified first.";
}
