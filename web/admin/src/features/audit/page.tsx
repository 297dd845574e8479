/** The audit log, newest first. Filters apply only to loaded entries, and older pages load on demand. */
import { useQuery, useSuspenseInfiniteQuery, useSuspenseQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Empty } from "../../ui/empty.tsx";
import { SelectField, TextField } from "../../ui/field.tsx";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { Section } from "../../ui/section.tsx";
import { day } from "../../ui/when.ts";
import { defaultWordsQuery, recipientsQuery, settingsQuery } from "../notifications/data.ts";
import { teamQuery } from "../team/queries.ts";
import { Entry } from "./entry.tsx";
import { type Line, namesOf } from "./names.ts";
import styles from "./page.module.css";
import { auditQuery } from "./queries.ts";
import { type Filter, fits, PLACES, type Place, type Row, rowsOf } from "./rows.ts";

const EVERYTHING: Filter = { place: null, text: "" };

export function AuditPage() {
  const log = useSuspenseInfiniteQuery(auditQuery);
  const [filter, setFilter] = useState(EVERYTHING);
  const rows = useRows(log.data.pages);
  const found = rows.filter((row) => fits(row, filter));
  const isFiltered = filter.place !== null || filter.text !== "";
  const oldest = rows.at(-1);

  return (
    <main className="page">
      <PageHeader
        title="Audit log"
        text="A read-only history of your team's activity."
        actions={<Filters filter={filter} onChange={setFilter} />}
      />
      <p className="unseen" role="status">
        {isFiltered ? `${found.length} found` : ""}
      </p>
      {byDay(found).map(([date, ofDay]) => (
        <Section key={date} title={date}>
          <ol className={styles.rows}>
            {ofDay.map((row) => (
              <li key={row.id}>
                <Entry row={row} />
              </li>
            ))}
          </ol>
        </Section>
      ))}
      {found.length === 0 && (
        <Empty title={oldest ? "No matching activity" : "No activity yet"}>
          {oldest ? (
            <Button onClick={() => setFilter(EVERYTHING)}>Clear filters</Button>
          ) : (
            <p>Settings changes, invitations, and chat assignments will appear here.</p>
          )}
        </Empty>
      )}
      {log.isFetchNextPageError && <Notice kind="bad">{log.error?.message}</Notice>}
      {log.hasNextPage ? (
        <div className={styles.more}>
          <Button busy={log.isFetchingNextPage} onClick={() => void log.fetchNextPage()}>
            {log.isFetchingNextPage ? "Loading…" : "Load more"}
          </Button>
          {isFiltered && oldest && <small>Searched back to {day(oldest.at)}.</small>}
        </div>
      ) : (
        found.length > 0 && <small>No older activity.</small>
      )}
    </main>
  );
}

function useRows(pages: readonly { entries: readonly Line[] }[]): readonly Row[] {
  const { users } = useSuspenseQuery(teamQuery).data;
  const recipients = useQuery(recipientsQuery).data;
  const usualWords = useQuery(defaultWordsQuery).data;
  const country = useQuery(settingsQuery).data?.country;
  // biome-ignore lint/correctness/useExhaustiveDependencies: times and numbers are written as the country does
  return useMemo(() => {
    const lines = pages.flatMap((page) => page.entries);
    const names = namesOf(lines, users, recipients ?? []);
    return rowsOf(lines, names, usualWords);
  }, [pages, users, recipients, usualWords, country]);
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
        value={filter.place ?? ""}
        onChange={({ target }) => onChange({ ...filter, place: (target.value || null) as Place | null })}
      >
        <option value="">All activity</option>
        {Object.entries(PLACES).map(([place, name]) => (
          <option key={place} value={place}>
            {name}
          </option>
        ))}
      </SelectField>
    </search>
  );
}

function byDay(rows: readonly Row[]): readonly [string, readonly Row[]][] {
  const today = day(new Date().toISOString());
  const days = new Map<string, Row[]>();
  for (const row of rows) {
    const date = day(row.at);
    days.set(date, [...(days.get(date) ?? []), row]);
  }
  return [...days].map(([date, ofDay]) => [date === today ? "Today" : date, ofDay]);
}
