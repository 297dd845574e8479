/** Names the recipients whose own quiet hours don't follow the business's time zone. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useMe } from "../../app/session.ts";
import { zoneLabel } from "../../time/zones.ts";
import { Notice } from "../../ui/notice.tsx";
import { recipientsQuery } from "../notifications/queries.ts";

export function OtherTimeZones({ zone }: { zone: string }) {
  const { data: recipients = [] } = useQuery({ ...recipientsQuery, enabled: useMe().role === "admin" });
  const elsewhere = recipients.flatMap(({ name, quiet_hours }) =>
    quiet_hours && quiet_hours.time_zone !== zone ? [`${name} (${zoneLabel(quiet_hours.time_zone)})`] : [],
  );
  if (elsewhere.length === 0) {
    return null;
  }

  return (
    <Notice>
      These recipients have their own quiet hours in another time zone: {elsewhere.join(", ")}.{" "}
      <Link to="/notifications" hash="people">
        Edit recipients
      </Link>
    </Notice>
  );
}
