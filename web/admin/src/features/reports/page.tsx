/** Reports page: a response time headline, highlights, and charts. */
import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useIsOffline } from "../../app/offline-status.ts";
import { useMe } from "../../app/session.ts";
import { buttonClass } from "../../ui/button.tsx";
import { EmptyState } from "../../ui/empty-state.tsx";
import { SelectField } from "../../ui/field.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { exportUrl } from "../integrations/export-url.ts";
import { pluralize } from "../notifications/strings.ts";
import { FunnelChart, ResponseTimeChart, TopPagesChart } from "./bar-charts.tsx";
import { Heatmap } from "./heatmap.tsx";
import { Highlights } from "./highlights.tsx";
import { LoadStatus } from "./load-status.tsx";
import { MetricLink, PeriodContext } from "./metric-link.tsx";
import styles from "./page.module.css";
import { reportQuery } from "./queries.ts";
import { PERIODS, parseDays } from "./search-params.ts";
import { countByWait, formatShare } from "./stats.ts";
import { FAST_WAITS } from "./strings.ts";
import type { Report } from "./types.ts";

const route = getRouteApi("/shell/reports");

export function ReportsPage() {
  const days = parseDays(route.useSearch());
  const isOffline = useIsOffline();
  const { data: report, error, refetch } = useQuery({ ...reportQuery(days), enabled: !isOffline });
  return (
    <main id="numbers" className="page">
      <PageHeader title="Reports" actions={<Actions days={days} report={report} />} />
      {report ? (
        <PeriodContext value={{ days, from: report.from, to: report.to }}>
          {report.chats > 0 ? <ReportBody report={report} /> : <NoChats />}
          <small className={styles.foot}>
            {report.chats > 0 && "Select a metric to see its chats. "}
            Deleted, blocked, and imported chats aren't included.
          </small>
        </PeriodContext>
      ) : (
        <LoadStatus error={error} onRetry={() => void refetch()} />
      )}
    </main>
  );
}

function Actions({ days, report }: { days: number; report: Report | undefined }) {
  const navigate = route.useNavigate();
  const isAdmin = useMe().role === "admin";
  const isOffline = useIsOffline();
  return (
    <div className={styles.actions}>
      <SelectField
        label={<span className="unseen">Date range</span>}
        value={days}
        onChange={({ target }) => void navigate({ search: { days: Number(target.value) }, replace: true })}
      >
        {PERIODS.map((period) => (
          <option key={period.days} value={period.days}>
            {period.label}
          </option>
        ))}
      </SelectField>
      {isAdmin && !isOffline && report && report.chats > 0 && (
        <a
          className={buttonClass("plain")}
          href={exportUrl("chats", { from: report.from, to: report.to })}
          download
        >
          Export
        </a>
      )}
    </div>
  );
}

function ReportBody({ report }: { report: Report }) {
  const { chats } = report;
  const quick = countByWait(report, "minute", "five_minutes");
  return (
    <>
      <p className={styles.headline}>
        <MetricLink count={chats}>{pluralize(chats, "chat")}</MetricLink>.{" "}
        <MetricLink count={quick} filter={{ waited: FAST_WAITS }}>
          {formatShare(quick, chats)} answered within 5 minutes
        </MetricLink>
        .
      </p>
      <Highlights report={report} />
      <div className={styles.plots}>
        <ResponseTimeChart report={report} />
        <Heatmap cells={report.cells} />
        <FunnelChart report={report} />
        {report.pages.length > 0 && <TopPagesChart report={report} />}
      </div>
    </>
  );
}

function NoChats() {
  return (
    <EmptyState title="No chats in this period">
      <p>Reports will appear once a customer starts a chat.</p>
    </EmptyState>
  );
}
