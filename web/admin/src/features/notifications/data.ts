/** Queries for the Mobile Notifications pages. */
import { infiniteQueryOptions, queryOptions } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { setCountry } from "../../ui/locale.ts";
import type {
  DeliveryPage,
  NoticeKind,
  Recipient,
  Senders,
  Settings,
  Spend,
  Step,
  TestStatus,
} from "./types.ts";

const LOOK_AGAIN_MS = 30_000;

export const settingsQuery = queryOptions({
  queryKey: ["notification-settings"],
  queryFn: async ({ signal }) => {
    const settings = await the<Settings>(api.GET("/api/v1/notifications/settings", { signal }));
    setCountry(settings.country);
    return settings;
  },
});

/** The built-in urgent keywords. */
export const defaultWordsQuery = queryOptions({
  queryKey: ["default-urgent-words"],
  queryFn: ({ signal }) =>
    the<Settings["urgent_words"]>(api.GET("/api/v1/notifications/default-urgent-words", { signal })),
  staleTime: Number.POSITIVE_INFINITY,
});

export const recipientsQuery = queryOptions({
  queryKey: ["recipients"],
  queryFn: async ({ signal }): Promise<Recipient[]> => {
    const { recipients } = await the(api.GET("/api/v1/notifications/recipients", { signal }));
    return recipients;
  },
});

/** What this installation can send, and whether anyone is notified. Refetched with the recipients. */
export const sendersQuery = queryOptions({
  queryKey: ["recipients", "senders"],
  refetchInterval: LOOK_AGAIN_MS,
  queryFn: ({ signal }): Promise<Senders> => the(api.GET("/api/v1/notifications/recipients", { signal })),
});

export const spendQuery = queryOptions({
  queryKey: ["spend"],
  queryFn: ({ signal }) => the<Spend>(api.GET("/api/v1/notifications/spend", { signal })),
  refetchInterval: LOOK_AGAIN_MS,
});

export interface LogFilter {
  step?: Step;
  kind?: NoticeKind;
  recipient_id?: string;
  q?: string;
  from?: string;
  until?: string;
  limit?: number;
}

export const deliveriesQuery = (filter: LogFilter) =>
  infiniteQueryOptions({
    queryKey: ["deliveries", filter],
    queryFn: ({ signal, pageParam: cursor }) =>
      the<DeliveryPage>(
        api.GET("/api/v1/notifications/deliveries", {
          params: { query: { ...filter, ...(cursor && { cursor }) } },
          signal,
        }),
      ),
    initialPageParam: "",
    getNextPageParam: ({ next_cursor }) => next_cursor ?? undefined,
  });

/** The most recent deliveries, ignoring log filters. */
export const latestDeliveriesQuery = queryOptions({
  queryKey: ["deliveries", "latest"],
  queryFn: ({ signal }) => the<DeliveryPage>(api.GET("/api/v1/notifications/deliveries", { signal })),
  refetchInterval: LOOK_AGAIN_MS,
});

/** Polling is a fallback for WebSocket updates. */
const TEST_AGAIN_MS = 1_000;
const TEST_AGAIN_LATER_MS = 5_000;
/** Most tests finish by now. If the carrier sends no receipt, a test never finishes. */
export const TEST_SLOWS_AFTER_MS = 30_000;
export const TEST_GIVEN_UP_AFTER_MS = 10 * 60_000;

export const testQuery = (eventId: string, startedAt: number) =>
  queryOptions({
    queryKey: ["test", eventId],
    queryFn: ({ signal }) =>
      the<TestStatus>(
        api.GET("/api/v1/notifications/test/{event_id}", {
          params: { path: { event_id: eventId } },
          signal,
        }),
      ),
    staleTime: 0,
    retry: (failures, error) => failures < 10 && Problem.is(error) && error.isPassing,
    refetchInterval: ({ state }) => {
      const passed = Date.now() - startedAt;
      if (state.data?.done || passed > TEST_GIVEN_UP_AFTER_MS) return false;
      return passed < TEST_SLOWS_AFTER_MS ? TEST_AGAIN_MS : TEST_AGAIN_LATER_MS;
    },
  });
