/** Tracks the current test notification across page navigation. */
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { api, unwrap } from "../../../api/client.ts";

export interface TestRun {
  eventId: string;
  startedAt: number;
  /** Null means all recipients. */
  recipientId: string | null;
  /** Places a call instead of sending a text. */
  isCall?: boolean;
}

const KEY = ["last-test"];

export function useTestNotification() {
  const queries = useQueryClient();
  const { data: last } = useQuery<TestRun | null>({
    queryKey: KEY,
    queryFn: () => queries.getQueryData<TestRun>(KEY) ?? null,
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: Number.POSITIVE_INFINITY,
  });

  const start = useMutation({
    mutationFn: async ({
      recipientId,
      isCall = false,
    }: Pick<TestRun, "recipientId" | "isCall">): Promise<TestRun> => {
      const { event_id } = await unwrap(
        isCall && recipientId
          ? api.POST("/api/v1/notifications/recipients/{id}/call", { params: { path: { id: recipientId } } })
          : api.POST("/api/v1/notifications/test", {
              body: recipientId ? { recipient_id: recipientId } : {},
            }),
      );
      return { eventId: event_id, startedAt: Date.now(), recipientId, isCall };
    },
    onSuccess: (test) => queries.setQueryData(KEY, test),
  });

  return {
    last: start.isPending ? null : (last ?? null),
    start: (recipientId: string | null) => start.mutate({ recipientId }),
    call: (recipientId: string) => start.mutate({ recipientId, isCall: true }),
    isCall: (start.variables ?? last)?.isCall === true,
    /** Changes each time a test is requested. */
    requestedAt: start.submittedAt,
    dismiss: () => {
      start.reset();
      queries.setQueryData(KEY, null);
    },
    isStarting: start.isPending,
    error: start.error,
  };
}
