/** The business's time zone, which the server uses in texts and on link pages. */
import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { useMe } from "../../app/session.ts";
import { useSaveEdit } from "../../settings/save.ts";
import { browserTimeZone, zoneLabel } from "../../time/zones.ts";
import { toast } from "../../ui/toast.tsx";
import { settingsQuery } from "../notifications/queries.ts";
import { settingsModel } from "../notifications/settings/merge-and-save.ts";
import type { Settings } from "../notifications/types.ts";

/** Returns `null` if the zone is unknown, in which case the server uses UTC. */
export function getBusinessTimeZone({
  opening_hours: businessHours,
  time_zone,
  local_time_zone,
}: Settings): string | null {
  return businessHours?.time_zone ?? time_zone ?? local_time_zone ?? null;
}

/** The zone that the server schedules in. An administrator may be traveling, so it's never the browser's. */
export function useBusinessTimeZone(): string {
  const { data: settings } = useQuery(settingsQuery);
  return (settings && getBusinessTimeZone(settings)) ?? "UTC";
}

/** If the server was configured only by environment variables, adopts the first administrator's browser time zone. */
export default function TimeZoneInitializer(): null {
  const isAdmin = useMe().role === "admin";
  const { data: settings } = useQuery(settingsQuery);
  const { mutate, isIdle } = useSaveEdit(settingsModel);

  useEffect(() => {
    if (!isAdmin || !settings || !isIdle || getBusinessTimeZone(settings) !== null) {
      return;
    }

    const time_zone = browserTimeZone();
    // UTC is already the server's default.
    if (time_zone === "UTC") {
      return;
    }

    const showToast = () =>
      toast({
        title: `Texts now use ${zoneLabel(time_zone)}`,
        text: "They previously used UTC. You can change the time zone in Settings > Business.",
      });
    mutate({ change: { time_zone }, base: settings }, { onSuccess: showToast });
  }, [isAdmin, settings, isIdle, mutate]);

  return null;
}
