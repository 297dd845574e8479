/** Response times by teammate, urgency, and source. */
import { pluralize } from "../notifications/strings.ts";
import { MetricLink, ReportSection } from "./metric-link.tsx";
import { StatsTable } from "./stats-table.tsx";
import { formatCount, formatDuration, SOURCE_LABELS } from "./strings.ts";
import type { Report } from "./types.ts";

interface Props {
  report: Report;
}

export function TeammateBreakdown({ report: { teammates } }: Props) {
  const rows = teammates.map(({ id, name, stats, urgent }) => ({
    name,
    filter: { replied_by: id },
    stats,
    urgent: urgent.chats,
  }));
  return (
    <ReportSection title="By teammate" anchor="teammates" text="Each chat counts for whoever replied first.">
      {rows.length > 0 ? <StatsTable heading="Teammate" rows={rows} /> : <p>No replies in this period.</p>}
    </ReportSection>
  );
}

export function UrgencyBreakdown({ report }: Props) {
  const rows = [
    { name: "Urgent", filter: { was_urgent: true }, stats: report.urgent },
    { name: "Not urgent", filter: { was_urgent: false }, stats: report.not_urgent },
  ];
  return (
    <ReportSection title="By urgency" anchor="urgency" text={urgentLeader(report)}>
      <StatsTable heading="Urgency" rows={rows} />
    </ReportSection>
  );
}

function urgentLeader({ teammates, urgent }: Report) {
  const [leader] = [...teammates].sort((teammate, other) => other.urgent.chats - teammate.urgent.chats);
  if (!leader || leader.urgent.median_s === null) {
    return undefined;
  }
  return (
    <>
      <bdi>{leader.name}</bdi> replied first to{" "}
      <MetricLink count={leader.urgent.chats} filter={{ replied_by: leader.id, was_urgent: true }}>
        {formatCount(leader.urgent.chats)} of {pluralize(urgent.chats, "urgent chat")}
      </MetricLink>
      , with a median of {formatDuration(leader.urgent.median_s)}.
    </>
  );
}

export function SourceBreakdown({ report: { sources } }: Props) {
  const rows = sources.map(({ source, stats }) => ({
    name: SOURCE_LABELS[source].label,
    filter: { source },
    stats,
  }));
  return (
    <ReportSection
      title="By source"
      anchor="sources"
      text="Chats that your team started are counted only here and under Leads."
    >
      <StatsTable heading="Source" rows={rows} />
    </ReportSection>
  );
}
