/** The delivery log, with one row per event. */
import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/checkbox.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Section } from "../../../ui/section.tsx";
import { Spinner } from "../../../ui/spinner.tsx";
import { type NotificationsSearch, parseNotificationsSearch } from "../search-params.ts";
import styles from "./delivery-log.module.css";
import { EventRow } from "./event-row.tsx";
import { DateField, DateRangeMenu, SearchFields, type SetFilter } from "./filters.tsx";
import { useLogEvents } from "./use-log-events.ts";

const route = getRouteApi("/shell/notifications/log");

export function DeliveryLog() {
  // The router passes search parameters through unvalidated.
  const search = parseNotificationsSearch({ ...route.useSearch() });
  const navigate = route.useNavigate();
  const setFilter: SetFilter = (change) =>
    void navigate({
      search: (previous) => parseNotificationsSearch({ ...previous, ...change }),
      replace: true,
      resetScroll: false,
    });

  const [isSearchOpen, setSearchOpen] = useState(false);
  const isSearching = isSearchOpen || Boolean(search.q || search.step || search.kind || search.recipient_id);
  const closeSearch = (more = {}) => {
    setSearchOpen(false);
    setFilter({ q: "", step: "", kind: "", recipient_id: "", ...more });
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
            onClick={() => (isSearching ? closeSearch() : setSearchOpen(true))}
          />
          <DateRangeMenu search={search} setFilter={setFilter} />
        </>
      }
    >
      <Checkbox
        label="Undelivered only"
        checked={search.missed === true}
        onChange={(missed) => setFilter({ missed })}
      />
      <DateField search={search} setFilter={setFilter} />
      {isSearching && (
        <SearchFields
          search={search}
          autoFocus={isSearchOpen}
          setFilter={(change) => {
            setSearchOpen(true);
            setFilter(change);
          }}
        />
      )}
      {/* The key resets pagination when the filters change. */}
      <EventList
        key={JSON.stringify(search)}
        search={search}
        onClearFilters={() => closeSearch({ days: "", missed: false })}
      />
    </Section>
  );
}

function EventList({ search, onClearFilters }: { search: NotificationsSearch; onClearFilters: () => void }) {
  const { events, error, isLoading, hasMore, showMore, tryAgain } = useLogEvents(search);
  const isEmpty = events.length === 0;
  const isFiltered = Object.keys(search).length > 0;

  return (
    <div>
      {!isEmpty && (
        <ol className={`plain-list ${styles.events}`} aria-label="Texts">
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
      {isEmpty && isLoading && <Spinner label="Loading" />}
      {isEmpty && !isLoading && !error && <p className={styles.soft}>{emptyMessage(isFiltered, hasMore)}</p>}
      <div className={styles.foot}>
        {hasMore && (
          <Button variant="quiet" busy={isLoading} onClick={showMore}>
            Show more
          </Button>
        )}
        {isEmpty && !isLoading && isFiltered && (
          <Button variant="quiet" onClick={onClearFilters}>
            Clear filters
          </Button>
        )}
      </div>
    </div>
  );
}

function emptyMessage(isFiltered: boolean, hasMore: boolean): string {
  if (hasMore) {
    return "No recent matches. Select “Show more” to search older notifications.";
  }
  if (isFiltered) {
    return "No notifications match your filters.";
  }
  return "No notifications yet. Each one will appear here with its delivery status.";
}
