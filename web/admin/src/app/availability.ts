/** Whether the person is there to answer, and the ways to change that. */
import { useMutation } from "@tanstack/react-query";
import { api, the } from "../api/client.ts";
import type { Me } from "../api/types.ts";
import { coming, inHours, time, tomorrowMorning } from "../features/inbox/time.ts";
import type { IconName } from "../ui/icon.tsx";
import { useNow } from "../ui/time.tsx";
import { toastError } from "../ui/toast.tsx";
import { queries } from "./queries.ts";
import { meQuery, useMe } from "./session.ts";

export function useAvailability() {
  const { away_until } = useMe();
  const now = useNow();
  const change = useMutation({
    mutationFn: (away_until: string | null) =>
      the<Me>(api.PUT("/api/v1/me/availability", { body: { away_until } })),
    onSuccess: (me) => {
      queries.setQueryData(meQuery.queryKey, me);
      void queries.invalidateQueries({ queryKey: ["duty"] });
    },
    onError: (error) => toastError("Your availability was not changed", error),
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
      hint: time(tomorrowMorning()),
      run: () => mutate(tomorrowMorning()),
    },
  ];
  return { away, state: away ? `Back ${coming(away, now)}` : "Available", choices, change };
}
