/** Hooks for reading the on-call schedule and editing time off. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useMutation, useQuery } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";
import type { Me } from "../../api/types.ts";
import { queries } from "../../app/queries.ts";
import { meQuery, useMe } from "../../app/session.ts";
import { useNow } from "../../ui/time.tsx";
import { recipientsQuery } from "../notifications/data.ts";
import { CompanyClock } from "./clock.ts";
import { dutyQuery, routingQuery } from "./data.ts";
import type { Absence } from "./shifts.ts";

const MINUTE_MS = 60_000;

/** The schedule is undefined until all queries load. It includes future shifts, so handoffs need no refetch. */
export function useDuty() {
  const me = useMe();
  const routing = useQuery(routingQuery);
  // Poll for teammates' changes in case live events don't arrive.
  const duty = useQuery({ ...dutyQuery, refetchInterval: MINUTE_MS });
  const people = useQuery(recipientsQuery);
  // Only triggers rerenders. Its value is stale after a phone wakes from sleep.
  useNow();
  const known = routing.data &&
    duty.data &&
    people.data && {
      ...duty.data,
      groups: routing.data.routing.groups,
      clock: new CompanyClock(routing.data.time_zone),
      people: people.data,
      own: people.data.find(({ user_id }) => user_id === me.id),
      now: Date.now(),
    };
  return { known, error: routing.error ?? duty.error ?? people.error };
}

export type Known = NonNullable<ReturnType<typeof useDuty>["known"]>;

function readAgain() {
  void queries.invalidateQueries(recipientsQuery);
  return queries.invalidateQueries(dutyQuery);
}

export function useAddAbsence() {
  return useMutation({
    mutationFn: (body: Schemas["NewAbsence"]) =>
      the<Schemas["AbsenceAdded"]>(api.POST("/api/v1/absences", { body })),
    onSuccess: readAgain,
  });
}

export function useRemoveAbsences({ own }: Known) {
  const { away_until } = useMe();
  const remove = async ({ id, recipient, until }: Absence) => {
    await api.DELETE("/api/v1/absences/{id}", { params: { path: { id } } });
    // If the time off came from "Away for…", clear that status too, or the user would still appear away.
    if (recipient.id !== own?.id || Date.parse(until) !== Date.parse(away_until ?? "")) return;
    const me = await the<Me>(api.PUT("/api/v1/me/availability", { body: { away_until: null } }));
    queries.setQueryData(meQuery.queryKey, me);
  };
  return useMutation({
    mutationFn: (absences: readonly Absence[]) => Promise.all(absences.map(remove)),
    onSettled: readAgain,
  });
}
