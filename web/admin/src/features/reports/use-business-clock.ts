import { useQuery } from "@tanstack/react-query";
import { BusinessClock } from "../../time/business-clock.ts";
import { settingsQuery } from "../notifications/queries.ts";

/** Reports count days and hours in the business's time zone. */
export function useBusinessClock(): BusinessClock {
  return new BusinessClock(useQuery(settingsQuery).data?.local_time_zone);
}
