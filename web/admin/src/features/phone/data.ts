/** Queries for the user's push notification settings and devices. */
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

/** Whether texts and push notifications are off for the whole business. */
export const useAreTextsOff = () => useQuery(settingsQuery).data?.enabled === false;

/** Whether the user gets no push notifications, regardless of device setup. */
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
