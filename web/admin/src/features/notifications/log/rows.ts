/** Fetches enough log pages to fill the visible rows. */
import { useInfiniteQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useNow } from "../../../ui/time.tsx";
import { deliveriesQuery } from "../data.ts";
import type { NotificationsSearch } from "../search.ts";
import { instantsOf } from "./days.ts";
import { eventsOf, missedOf } from "./events.ts";

const ROWS_AT_FIRST = 6;
const ROWS_MORE = 20;
/** The undelivered filter runs on the client, so it requests the largest page size. */
const PAGE_MAX = 200;
/** Avoids fetching the entire log when nothing matches. */
const PAGES_AT_A_TIME = 5;

export function useRows({ days, missed, ...filter }: NotificationsSearch) {
  const now = useNow();
  const log = useInfiniteQuery(
    deliveriesQuery({ ...filter, ...instantsOf(days, now), ...(missed && { limit: PAGE_MAX }) }),
  );
  const [wanted, setWanted] = useState({ rows: ROWS_AT_FIRST, pages: PAGES_AT_A_TIME });
  const { data, error, hasNextPage, isFetching, fetchNextPage } = log;
  const pages = data?.pages ?? [];
  const read = eventsOf(pages.flatMap((page) => page.deliveries));
  // The last event may continue on the next page.
  const whole = hasNextPage ? read.slice(0, -1) : read;
  const events = missed ? whole.filter((event) => missedOf(event).length > 0) : whole;
  const lacksRows = hasNextPage && events.length < wanted.rows && pages.length < wanted.pages && !error;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a quick page is there without having been seen on its way
  useEffect(() => {
    if (lacksRows && !isFetching) void fetchNextPage();
  }, [lacksRows, isFetching, fetchNextPage, pages.length]);
  const shown = events.slice(0, wanted.rows);
  return {
    events: shown,
    error,
    isReading: log.isPending || lacksRows,
    hasMore: hasNextPage || events.length > shown.length,
    showMore: () => setWanted({ rows: shown.length + ROWS_MORE, pages: pages.length + PAGES_AT_A_TIME }),
    tryAgain: () => void log.refetch(),
  };
}
