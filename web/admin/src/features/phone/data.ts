/** What the server knows of this person's alerts. */
import type { Schemas } from "@deskbell/api-client/admin";
import { queryOptions, useMutation, useQuery } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";
import { queries } from "../../app/queries.ts";
import { settingsQuery } from "../notifications/data.ts";

export type Alerts = Schemas["Alerts"];
export type Device = Alerts["devices"][number];
export type Own = NonNullable<Alerts["recipient"]>;

export const alertsQuery = queryOptions({
  queryKey: ["alerts"],
  queryFn: ({ signal }) => the<Alerts>(api.GET("/api/v1/me/alerts", { signal })),
  staleTime: 0,
});

export const readAlertsAgain = () => queries.invalidateQueries({ queryKey: alertsQuery.queryKey });

export const thisDevice = ({ devices }: Alerts) => devices.find(({ current }) => current);

/** Whether texts, and alerts with them, are switched off for the whole company. */
export const useAreTextsOff = () => useQuery(settingsQuery).data?.enabled === false;

/** Whether none of this person's devices rings, however well it is set up. */
export function useIsSilent({ recipient }: Alerts): boolean {
  return useAreTextsOff() || !recipient?.verified;
}

export function useEditAlerts() {
  return useMutation({
    mutationFn: (body: Schemas["EditAlerts"]) => the<Alerts>(api.PATCH("/api/v1/me/alerts", { body })),
    onSuccess: async (alerts) => {
      await queries.cancelQueries({ queryKey: alertsQuery.queryKey });
      queries.setQueryData(alertsQuery.queryKey, alerts);
      void queries.invalidateQueries({ queryKey: ["recipients"] });
    },
  });
}
