/** The current user's availability, and actions to change it. */

import type { Me } from "@deskbell/core/api/types.ts";
import { inHours, tomorrowMorning } from "@deskbell/core/time/calendar.ts";
import { formatAwayUntil, formatTime, formatUpcoming } from "@deskbell/core/time/format.ts";
import { useMutation, useQuery } from "@tanstack/react-query";
import { api, unwrap } from "../api/client.ts";
import { recipientsQuery } from "../features/notifications/queries.ts";
import { useNow } from "../time/use-now.ts";
import type { IconName } from "../ui/icon.tsx";
import { toastError } from "../ui/toast.tsx";
import { queryClient } from "./query-client.ts";
import { meQuery, useMe } from "./session.ts";

/** Polling is needed because no live event fires when time off starts. */
const POLL_INTERVAL_MS = 300_000;

export function useAvailability() {
  const { id, away_until } = useMe();
  const { data: recipients } = useQuery({ ...recipientsQuery, refetchInterval: POLL_INTERVAL_MS });
  const now = useNow();

  const change = useMutation({
    mutationFn: (away_until: string | null) =>
      unwrap<Me>(api.PUT("/api/v1/me/availability", { body: { away_until } })),
    onSuccess: (me) => {
      queryClient.setQueryData(meQuery.queryKey, me);
      void queryClient.invalidateQueries({ queryKey: ["duty"] });
      void queryClient.invalidateQueries(recipientsQuery);
    },
    onError: (error) => toastError("Couldn't update your availability", error),
  });
  const { mutate } = change;

  const away = away_until && Date.parse(away_until) > now ? away_until : null;
  const choices: readonly { icon: IconName; label: string; hint?: string; run: () => void }[] = [
    ...(away ? [{ icon: "check" as const, label: "Available", run: () => mutate(null) }] : []),
    { icon: "clock", label: "Away for 30 minutes", run: () => mutate(inHours(0.5)) },
    { icon: "clock", label: "Away for 2 hours", run: () => mutate(inHours(2)) },
    {
      icon: "moon",
      label: "Away until tomorrow",
      hint: formatTime(tomorrowMorning()),
      run: () => mutate(tomorrowMorning()),
    },
  ];

  // "Away for…" is also reported as time off, so only a later end time indicates scheduled time off.
  const timeOff = formatAwayUntil(recipients?.find(({ user_id }) => user_id === id)?.away_until, now, away);
  const state = timeOff ?? (away ? `Back ${formatUpcoming(away, now)}` : "Available");
  return { away: timeOff ?? away, state, choices, change };
}
