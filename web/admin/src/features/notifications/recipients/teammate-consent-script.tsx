import { useQuery } from "@tanstack/react-query";
import { settingsQuery } from "../queries.ts";

/** The carrier registration in docs/carrier-registration.md quotes this wording. */
export function TeammateConsentScript() {
  const business = useQuery(settingsQuery).data?.business_name ?? "we";
  return (
    <p className="hint">
      Ask: “May <bdi>{business}</bdi> send you text messages about customer requests and on-call shifts?
      Message frequency varies. Message and data rates may apply. Reply STOP to opt out or HELP for help.”
    </p>
  );
}
