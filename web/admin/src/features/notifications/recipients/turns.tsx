/** What turns and groups mean for the list of people. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useNow } from "../../../ui/time.tsx";
import { dutyQuery, routingQuery } from "../../duty/data.ts";
import type { Group } from "../../routing/types.ts";
import type { Recipient } from "../types.ts";

export function ToldFirst({ groups }: { groups: readonly Group[] }) {
  const [first, second] = groups;
  if (!first) return null;
  const who = second
    ? "the chat's group is"
    : first.turns
      ? "whoever is on duty is"
      : "the people you chose are";
  return (
    <>
      {" "}
      When a customer writes, {who} told first. <Link to="/notifications/who-is-told">See who is told</Link>
    </>
  );
}

/** What somebody leaves behind who is removed. */
export function TurnsLeft({ recipient: { id, name } }: { recipient: Recipient }) {
  const now = useNow();
  const groups = useQuery(routingQuery).data?.routing.groups ?? [];
  const { shifts = [], absences = [] } = useQuery({ ...dutyQuery, staleTime: 0 }).data ?? {};
  const own = groups.filter(({ turns, members }) => turns && members.includes(id));
  const isOnDuty = shifts.some(
    ({ recipient, from, until }) =>
      recipient?.id === id && Date.parse(from) <= now && now < Date.parse(until),
  );
  const away = new Set(
    absences.flatMap(({ instead, recipient }) => (instead?.id === id ? [recipient.name] : [])),
  );
  const list = new Intl.ListFormat("en-GB");
  const parts = [
    ...(isOnDuty ? ["is on duty now"] : []),
    ...(own.length > 0 ? ["takes turns"] : []),
    ...(away.size > 0 ? [`stands in for ${list.format(away)}`] : []),
  ];
  if (parts.length === 0) return null;
  return (
    <p>
      <bdi>{name}</bdi> {list.format(parts)}.{" "}
      {own.some(({ members }) => members.length === 1)
        ? "Nobody is next in turn, so everybody is told instead."
        : "The next in turn takes over."}
    </p>
  );
}
