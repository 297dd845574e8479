/** The delivery log, with one row per event. */
import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Section } from "../../../ui/section.tsx";
import { Spinner } from "../../../ui/spinner.tsx";
import { type NotificationsSearch, notificationsSearch } from "../search.ts";
import { DayField, DaysMenu, type Narrow, SearchFields } from "./filters.tsx";
import styles from "./log.module.css";
import { EventRow } from "./row.tsx";
import { useRows } from "./rows.ts";

const route = getRouteApi("/shell/notifications/log");

export function Log() {
  // The router passes search parameters through unvalidated.
  const search = notificationsSearch({ ...route.useSearch() });
  const navigate = route.useNavigate();
  const narrow: Narrow = (change) =>
    void navigate({
      search: (known) => notificationsSearch({ ...known, ...change }),
      replace: true,
      resetScroll: false,
    });
  const [isAsked, setAsked] = useState(false);
  const isSearching = isAsked || Boolean(search.q || search.step || search.kind || search.recipient_id);
  const endSearch = (more = {}) => {
    setAsked(false);
    narrow({ q: "", step: "", kind: "", recipient_id: "", ...more });
  };
  return (
    <Section
      title="Delivery log"
      anchor="sent"
      actions={
        <>
          <IconButton
            icon={isSearching ? "close" : "search"}
            label={isSearching ? "Close search" : "Search delivery log"}
            onClick={() => (isSearching ? endSearch() : setAsked(true))}
          />
          <DaysMenu search={search} narrow={narrow} />
        </>
      }
    >
      <DayField search={search} narrow={narrow} />
      {isSearching && (
        <SearchFields
          search={search}
          autoFocus={isAsked}
          narrow={(change) => {
            setAsked(true);
            narrow(change);
          }}
        />
      )}
      {/* The key resets pagination when the filters change. */}
      <Rows
        key={JSON.stringify(search)}
        search={search}
        onAll={() => endSearch({ days: "", missed: false })}
      />
    </Section>
  );
}

function Rows({ search, onAll }: { search: NotificationsSearch; onAll: () => void }) {
  const { events, error, isReading, hasMore, showMore, tryAgain } = useRows(search);
  const isEmpty = events.length === 0;
  const isFiltered = Object.keys(search).length > 0;
  return (
    <div>
      {!isEmpty && (
        <ol className={styles.events} aria-label="Texts">
          {events.map((event) => (
            <EventRow key={event[0].event_id} event={event} />
          ))}
        </ol>
      )}
      {error && (
        <Notice kind="bad">
          <p>{error.message}</p>
          <Button small onClick={tryAgain}>
            Try again
          </Button>
        </Notice>
      )}
      {isEmpty && isReading && <Spinner label="Loading" />}
      {isEmpty && !isReading && !error && <p className={styles.soft}>{nothingWords(isFiltered, hasMore)}</p>}
      <div className={styles.foot}>
        {hasMore && (
          <Button look="quiet" busy={isReading} onClick={showMore}>
            Show more
          </Button>
        )}
        {isEmpty && !isReading && isFiltered && (
          <Button look="quiet" onClick={onAll}>
            Clear filters
          </Button>
        )}
      </div>
    </div>
  );
}

function nothingWords(isFiltered: boolean, hasMore: boolean): string {
  if (hasMore) return "No recent matches. Select “Show more” to search older notifications.";
  if (isFiltered) return "No notifications match your filters.";
  return "No notifications yet. Each one will appear here with its delivery status.";
}
