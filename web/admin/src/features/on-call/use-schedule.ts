/** Hooks for reading the on-call schedule and editing time off. */

import type { Schemas } from "@deskbell/api-client/admin";
import type { Me } from "@deskbell/core/api/types.ts";
import { MINUTE_MS } from "@deskbell/core/time/calendar.ts";
import { useMutation, useQuery } from "@tanstack/react-query";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { meQuery, useMe } from "../../app/session.ts";
import { BusinessClock } from "../../time/business-clock.ts";
import { useNow } from "../../time/use-now.ts";
import { recipientsQuery } from "../notifications/queries.ts";
import { onCallQuery, routingQuery } from "./queries.ts";
import type { TimeOff } from "./shifts.ts";

/** Notices when the business opens, and teammates' changes in case live events don't arrive. */
const POLL_INTERVAL_MS = 2 * MINUTE_MS;

/** The schedule is undefined until all queries load. It includes future shifts, so handoffs need no refetch. */
export function useSchedule() {
  const me = useMe();
  const routing = useQuery(routingQuery);
  const onCall = useQuery({ ...onCallQuery, refetchInterval: POLL_INTERVAL_MS });
  const recipients = useQuery(recipientsQuery);
  // Only triggers rerenders. Its value is stale after a phone wakes from sleep.
  useNow();

  const schedule = routing.data &&
    onCall.data &&
    recipients.data && {
      ...onCall.data,
      groups: routing.data.routing.groups,
      hasBusinessHours: routing.data.has_business_hours,
      clock: new BusinessClock(routing.data.time_zone),
      recipients: recipients.data,
      ownRecipient: recipients.data.find(({ user_id }) => user_id === me.id),
      now: Date.now(),
    };
  return { schedule, error: routing.error ?? onCall.error ?? recipients.error };
}

export type OnCallSchedule = NonNullable<ReturnType<typeof useSchedule>["schedule"]>;

function refetchSchedule() {
  void queryClient.invalidateQueries(recipientsQuery);
  return queryClient.invalidateQueries(onCallQuery);
}

export function useAddTimeOff() {
  return useMutation({
    mutationFn: (body: Schemas["NewTimeOff"]) =>
      unwrap<Schemas["TimeOffAdded"]>(api.POST("/api/v1/time-off", { body })),
    onSuccess: refetchSchedule,
  });
}

export function useRemoveTimeOff({ ownRecipient }: OnCallSchedule) {
  const { away_until } = useMe();
  const remove = async ({ id, recipient, until }: TimeOff) => {
    await api.DELETE("/api/v1/time-off/{id}", { params: { path: { id } } });
    // If the time off came from "Away for…", clear that status too, or the user would still appear away.
    if (recipient.id !== ownRecipient?.id || Date.parse(until) !== Date.parse(away_until ?? "")) {
      return;
    }
    const me = await unwrap<Me>(api.PUT("/api/v1/me/availability", { body: { away_until: null } }));
    queryClient.setQueryData(meQuery.queryKey, me);
  };
  return useMutation({
    mutationFn: (absences: readonly TimeOff[]) => Promise.all(absences.map(remove)),
    onSettled: refetchSchedule,
  });
}
