/** Shows who would get a recipient's chats without them, according to the server's routing. */
import type { Schemas } from "@deskbell/api-client/admin";
import { formatLongDay, formatTime } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { api, unwrap } from "../../../api/client.ts";
import { Notice } from "../../../ui/notice.tsx";
import { useBusinessTimeZone } from "../../business/business-time-zone.ts";
import type { Recipient } from "../types.ts";
import styles from "./removal-impact.module.css";

type Coverage = Schemas["Coverage"];

export function RemovalImpact({ recipient: { id, name } }: { recipient: Recipient }) {
  const timeZone = useBusinessTimeZone();
  const { data, isError } = useQuery({
    queryKey: ["recipient-removal", id],
    queryFn: ({ signal }) =>
      unwrap(api.GET("/api/v1/notifications/recipients/{id}/removal", { params: { path: { id } }, signal })),
    gcTime: 0,
  });

  if (isError) {
    return (
      <Notice kind="warning">Couldn't check who would get their chats. Review Routing afterward.</Notice>
    );
  }
  if (!data || (data.coverage.length === 0 && !data.loses_backup)) {
    return null;
  }

  const leavesGap = data.loses_backup || data.coverage.some(({ notified }) => notified.length === 0);
  return (
    <div className={styles.impact}>
      <Notice kind={leavesGap ? "warning" : "plain"}>
        <strong>
          Without <bdi>{name}</bdi>
        </strong>
        {data.coverage.map((coverage) => (
          <p key={`${coverage.group} ${coverage.at}`}>{describeCoverage(coverage, timeZone)}</p>
        ))}
        {data.loses_backup && (
          <p>An unanswered urgent chat would have no owner to escalate to. Make someone else the owner.</p>
        )}
      </Notice>
    </div>
  );
}

function describeCoverage({ group, at, notified, notified_if_urgent }: Coverage, timeZone: string): string {
  const when = at ? `On ${formatLongDay(at, timeZone)} at ${formatTime(at, timeZone)}` : "Right now";
  const chats = group ? `new ${group} chats` : "new chats";
  const names = listNames(notified);
  const ordinary = `${when}, ${names} would be notified about ${chats}.`;

  const urgentNames = listNames(notified_if_urgent);
  return urgentNames === names ? ordinary : `${ordinary} For urgent ones, ${urgentNames} would be.`;
}

function listNames(people: Coverage["notified"]): string {
  return new Intl.ListFormat("en-US").format(people.map(({ name }) => name)) || "no one";
}
