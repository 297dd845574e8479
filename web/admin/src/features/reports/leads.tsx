/** Leads and their outcomes, by source. */
import { Link } from "@tanstack/react-router";
import { MetricLink, ReportSection } from "./metric-link.tsx";
import styles from "./stats-table.module.css";
import { formatCount, LEAD_LABELS, SOURCE_LABELS } from "./strings.ts";
import type { MetricFilter, Report } from "./types.ts";

const COLUMNS = [
  { count: "total", outcome: "booked,lost,none" },
  { count: "booked", outcome: "booked" },
  { count: "lost", outcome: "lost" },
  { count: "undecided", outcome: "none" },
] as const;

export function Leads({ report: { leads, sources } }: { report: Report }) {
  const usedSources = sources.filter(({ leads }) => leads.total > 0);
  const text = (
    <>
      Every chat is a lead unless it's blocked or marked Not a lead. To follow up, see the chats that have{" "}
      <Link to="/inbox" search={{ view: "quiet" }}>
        gone quiet
      </Link>
      .
    </>
  );

  return (
    <ReportSection title="Leads" anchor="leads" text={text}>
      <table className={styles.table}>
        <thead>
          <tr>
            <th scope="col">Source</th>
            {COLUMNS.map(({ outcome }) => (
              <th key={outcome} scope="col">
                {LEAD_LABELS[outcome].label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          <Row name="All sources" leads={leads} filter={{}} />
          {usedSources.map(({ source, leads }) => (
            <Row key={source} name={SOURCE_LABELS[source].label} leads={leads} filter={{ source }} />
          ))}
        </tbody>
      </table>
    </ReportSection>
  );
}

function Row({ name, leads, filter }: { name: string; leads: Report["leads"]; filter: MetricFilter }) {
  return (
    <tr>
      <th scope="row">{name}</th>
      {COLUMNS.map(({ count, outcome }) => {
        const figure = formatCount(leads[count]);
        const label = `${name}, ${LEAD_LABELS[outcome].heading.toLowerCase()}: ${figure}`;
        return (
          <td key={outcome}>
            <MetricLink count={leads[count]} filter={{ ...filter, outcome }} label={label}>
              {figure}
            </MetricLink>
          </td>
        );
      })}
    </tr>
  );
}
