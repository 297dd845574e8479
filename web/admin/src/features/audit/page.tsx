/** The audit log, newest first. Filters apply only to loaded entries, and older pages load on demand. */

import { formatFullDate } from "@deskbell/core/time/format.ts";
import { useQuery, useSuspenseInfiniteQuery, useSuspenseQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { Button } from "../../ui/button.tsx";
import { EmptyState } from "../../ui/empty-state.tsx";
import { SelectField, TextField } from "../../ui/field.tsx";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { Section } from "../../ui/section.tsx";
import { defaultKeywordsQuery, recipientsQuery, settingsQuery } from "../notifications/queries.ts";
import { teamQuery } from "../team/queries.ts";
import {
  type AuditRow,
  buildRows,
  CATEGORIES,
  type Category,
  type Filter,
  matchesFilter,
} from "./build-rows.ts";
import { AuditRowItem } from "./entry.tsx";
import styles from "./page.module.css";
import { auditQuery } from "./queries.ts";
import { type AuditEntry, buildNameIndex } from "./resolve-names.ts";

const NO_FILTER: Filter = { category: null, text: "" };

export function AuditPage() {
  const log = useSuspenseInfiniteQuery(auditQuery);
  const [filter, setFilter] = useState(NO_FILTER);
  const rows = useRows(log.data.pages);
  const matches = rows.filter((row) => matchesFilter(row, filter));
  const isFiltered = filter.category !== null || filter.text !== "";
  const oldest = rows.at(-1);

  return (
    <main className="page">
      <PageHeader
        title="Audit log"
        text="A read-only history of your team's activity."
        actions={<Filters filter={filter} onChange={setFilter} />}
      />
      <p className="unseen" role="status">
        {isFiltered ? `${matches.length} found` : ""}
      </p>
      {groupByDay(matches).map(([date, dayRows]) => (
        <Section key={date} title={date}>
          <ol className={`plain-list ${styles.rows}`}>
            {dayRows.map((row) => (
              <li key={row.id}>
                <AuditRowItem row={row} />
              </li>
            ))}
          </ol>
        </Section>
      ))}
      {matches.length === 0 && (
        <EmptyState title={oldest ? "No matching activity" : "No activity yet"}>
          {oldest ? (
            <Button onClick={() => setFilter(NO_FILTER)}>Clear filters</Button>
          ) : (
            <p>Settings changes, invitations, and chat assignments will appear here.</p>
          )}
        </EmptyState>
      )}
      {log.isFetchNextPageError && <Notice kind="bad">{log.error?.message}</Notice>}
      {log.hasNextPage ? (
        <div className={styles.more}>
          <Button busy={log.isFetchingNextPage} onClick={() => void log.fetchNextPage()}>
            {log.isFetchingNextPage ? "Loading…" : "Load more"}
          </Button>
          {isFiltered && oldest && <small>Searched back to {formatFullDate(oldest.at)}.</small>}
        </div>
      ) : (
        matches.length > 0 && <small>No older activity.</small>
      )}
    </main>
  );
}

function useRows(pages: readonly { entries: readonly AuditEntry[] }[]): readonly AuditRow[] {
  const { users } = useSuspenseQuery(teamQuery).data;
  const recipients = useQuery(recipientsQuery).data;
  const defaultKeywords = useQuery(defaultKeywordsQuery).data;
  const country = useQuery(settingsQuery).data?.country;
  // biome-ignore lint/correctness/useExhaustiveDependencies: times and numbers are written as the country does
  return useMemo(() => {
    const entries = pages.flatMap((page) => page.entries);
    const names = buildNameIndex(entries, users, recipients ?? []);
    return buildRows(entries, names, defaultKeywords);
  }, [pages, users, recipients, defaultKeywords, country]);
}

function Filters({ filter, onChange }: { filter: Filter; onChange: (filter: Filter) => void }) {
  return (
    <search className={styles.filters}>
      <TextField
        label={<span className="unseen">Search</span>}
        type="search"
        placeholder="Search"
        value={filter.text}
        onChange={({ target }) => onChange({ ...filter, text: target.value })}
      />
      <SelectField
        label={<span className="unseen">Category</span>}
        value={filter.category ?? ""}
        onChange={({ target }) =>
          onChange({ ...filter, category: (target.value || null) as Category | null })
        }
      >
        <option value="">All activity</option>
        {Object.entries(CATEGORIES).map(([category, name]) => (
          <option key={category} value={category}>
            {name}
          </option>
        ))}
      </SelectField>
    </search>
  );
}

function groupByDay(rows: readonly AuditRow[]): readonly [string, readonly AuditRow[]][] {
  const today = formatFullDate(new Date().toISOString());
  const days = new Map<string, AuditRow[]>();
  for (const row of rows) {
    const date = formatFullDate(row.at);
    days.set(date, [...(days.get(date) ?? []), row]);
  }
  return [...days].map(([date, dayRows]) => [date === today ? "Today" : date, dayRows]);
}
