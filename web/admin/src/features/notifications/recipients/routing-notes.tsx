/** Notes on how rotations and groups affect recipients. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useNow } from "../../../time/use-now.ts";
import { onCallQuery, routingQuery } from "../../on-call/queries.ts";
import type { Group } from "../../routing/types.ts";
import type { Recipient } from "../types.ts";

export function NotifiedFirstNote({ groups }: { groups: readonly Group[] }) {
  const [first, second] = groups;
  if (!first) {
    return null;
  }

  const hasOffice = (first.business_hours_members ?? []).length > 0;
  const onDuty = hasOffice ? "your office staff or the person on call is" : "the person on call is";
  const whoInOnlyGroup = first.turns ? onDuty : "the people you selected are";
  const who = second ? "the chat's group is" : whoInOnlyGroup;

  return (
    <>
      {" "}
      For new chats, {who} notified first. <Link to="/notifications/routing">View routing</Link>
    </>
  );
}

/** Describes the on-call coverage affected by removing a recipient. */
export function RotationImpact({ recipient: { id, name } }: { recipient: Recipient }) {
  const groups = useQuery(routingQuery).data?.routing.groups ?? [];
  const { data, dataUpdatedAt } = useQuery({ ...onCallQuery, staleTime: 0 });
  const { shifts = [], absences = [] } = data ?? {};
  // The current shift starts at the time of the request, which can be after the last tick.
  const now = Math.max(useNow(), dataUpdatedAt);

  const rotations = groups.filter(({ turns, members }) => turns && members.includes(id));
  const isOnCall = shifts.some(
    ({ recipient, from, until }) =>
      recipient?.id === id && Date.parse(from) <= now && now < Date.parse(until),
  );
  const coveringFor = new Set(
    absences.flatMap(({ instead, recipient }) => (instead?.id === id ? [recipient.name] : [])),
  );

  const list = new Intl.ListFormat("en-US");
  const parts = [
    ...(isOnCall ? ["is on call now"] : []),
    ...(rotations.length > 0 ? ["is in a rotation"] : []),
    ...(coveringFor.size > 0 ? [`is covering for ${list.format(coveringFor)}`] : []),
  ];
  if (parts.length === 0) {
    return null;
  }

  return (
    <p>
      <bdi>{name}</bdi> {list.format(parts)}.{" "}
      {rotations.some(({ members }) => members.length === 1)
        ? "No one else is in the rotation, so everyone will be notified instead."
        : "The next person in the rotation will cover."}
    </p>
  );
}
