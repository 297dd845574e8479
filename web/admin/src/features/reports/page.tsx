/** Reports page: leads, response times compared with the previous period, trends, and breakdowns. */
import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { MoreOnPhones } from "../../app/more-on-phones.tsx";
import { useIsOffline } from "../../app/offline-status.ts";
import { useMe } from "../../app/session.ts";
import { buttonClass } from "../../ui/button.tsx";
import { EmptyState } from "../../ui/empty-state.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { exportUrl } from "../integrations/export-url.ts";
import { pluralize } from "../notifications/strings.ts";
import { FunnelChart, ResponseTimeChart, TopPagesChart } from "./bar-charts.tsx";
import { SourceBreakdown, TeammateBreakdown, UrgencyBreakdown } from "./breakdowns.tsx";
import { Comparison } from "./comparison.tsx";
import { CustomRangeForm, DateRangeSelect } from "./date-range-picker.tsx";
import { Heatmap } from "./heatmap.tsx";
import { Highlights } from "./highlights.tsx";
import { Leads } from "./leads.tsx";
import { LoadStatus } from "./load-status.tsx";
import { ChatsSearchContext, MetricLink } from "./metric-link.tsx";
import styles from "./page.module.css";
import { reportQuery } from "./queries.ts";
import { parseReportsSearch, type ReportsSearch, toReportParams } from "./search-params.ts";
import { countByWait, formatShare } from "./stats.ts";
import { FAST_WAITS, formatDateRange } from "./strings.ts";
import { Trend } from "./trend.tsx";
import type { Report, ReportInterval } from "./types.ts";
import { useRestoredScroll } from "./use-restored-scroll.ts";

const route = getRouteApi("/shell/reports");

export function ReportsPage() {
  const search = parseReportsSearch(route.useSearch());
  const navigate = route.useNavigate();
  const show = (next: ReportsSearch) => void navigate({ search: next, replace: true, resetScroll: false });

  const isOffline = useIsOffline();
  const params = toReportParams(search);
  const {
    data: report,
    error,
    refetch,
  } = useQuery({
    ...reportQuery(params),
    enabled: !isOffline,
    // Switching between days and weeks changes only the charts, so the page stays in place.
    placeholderData: (shown, query) =>
      !isOffline && hasSameDates(query?.queryKey[1], params) ? shown : undefined,
  });

  const actions = (
    <div className={styles.actions}>
      <DateRangeSelect search={search} shown={report} onChange={show} />
      {report && report.chats > 0 && !isOffline && <ExportLink report={report} />}
    </div>
  );

  return (
    <main id="numbers" className="page">
      <PageHeader title="Reports" actions={actions} />
      {search.range && <CustomRangeForm range={search.range} onChange={show} />}
      {report ? (
        <ChatsSearchContext value={{ ...search, from: report.from, to: report.to }}>
          {report.leads.total > 0 && <Leads report={report} />}
          {report.chats > 0 && (
            <ReportBody report={report} onIntervalChange={(interval) => show({ ...search, interval })} />
          )}
          {report.chats === 0 && report.leads.total === 0 && <NoChats />}
          <small className={styles.foot}>
            {report.chats > 0 && "Select a metric to see its chats. Response times include closed hours. "}
            Deleted, blocked, and imported chats aren't included.
          </small>
        </ChatsSearchContext>
      ) : (
        <LoadStatus error={error} onRetry={() => void refetch()} />
      )}
    </main>
  );
}

function hasSameDates(...params: unknown[]): boolean {
  const [first, second] = params.map((query) => JSON.stringify(query, ["days", "month", "from", "to"]));
  return first === second;
}

function ExportLink({ report: { from, to } }: { report: Report }) {
  if (useMe().role !== "admin") {
    return null;
  }
  return (
    <a className={buttonClass("plain")} href={exportUrl("chats", { from, to })} download>
      Export
    </a>
  );
}

function ReportBody({
  report,
  onIntervalChange,
}: {
  report: Report;
  onIntervalChange: (interval: ReportInterval) => void;
}) {
  useRestoredScroll();

  const { chats, previous } = report;
  const quick = countByWait(report, "minute", "five_minutes");
  const earlier = formatDateRange(previous, { year: "numeric" });

  return (
    <>
      <p className={styles.headline}>
        <MetricLink count={chats}>{pluralize(chats, "chat")}</MetricLink>.{" "}
        <MetricLink count={quick} filter={{ waited: FAST_WAITS }}>
          {formatShare(quick, chats)} answered within 5 minutes
        </MetricLink>
        .
      </p>
      <p className={styles.dates}>
        {formatDateRange(report, { year: "numeric" })}
        {previous.stats.chats > 0
          ? `, compared with ${earlier}.`
          : `. No chats to compare with in ${earlier}.`}
      </p>
      <Comparison report={report} />
      <Highlights report={report} />
      <Trend report={report} onIntervalChange={onIntervalChange} />
      <MoreOnPhones title="More breakdowns">
        <div className={styles.plots}>
          <TeammateBreakdown report={report} />
          <UrgencyBreakdown report={report} />
          <SourceBreakdown report={report} />
          {report.pages.length > 0 && <TopPagesChart report={report} />}
          <ResponseTimeChart report={report} />
          <Heatmap cells={report.cells} />
          <FunnelChart report={report} />
        </div>
      </MoreOnPhones>
    </>
  );
}

function NoChats() {
  return (
    <EmptyState title="No chats in this period">
      <p>Choose another date range, or check back once a customer starts a chat.</p>
    </EmptyState>
  );
}
