/** Recipient mutations. Reordering is optimistic and reverts if the request fails. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { api, the } from "../../../api/client.ts";
import { reordered } from "../../../ui/sorting.ts";
import { toastError } from "../../../ui/toast.tsx";
import { recipientsQuery } from "../data.ts";
import type { ParsedPhone, Recipient } from "../types.ts";

type Add = Schemas["AddRecipient"];
type Edit = Schemas["EditRecipient"];

const { queryKey } = recipientsQuery;

export function useAdd() {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: (body: Add) => the<Recipient>(api.POST("/api/v1/notifications/recipients", { body })),
    onSuccess: (added) => {
      queries.setQueryData(queryKey, (known) => [...(known ?? []), added]);
      return queries.invalidateQueries({ queryKey });
    },
  });
}

export function useEdit() {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: ({ id, change }: { id: string; change: Edit }) =>
      the<Recipient>(
        api.PATCH("/api/v1/notifications/recipients/{id}", { params: { path: { id } }, body: change }),
      ),
    onSuccess: (edited) => {
      queries.setQueryData(queryKey, (known) =>
        known?.map((recipient) => (recipient.id === edited.id ? edited : recipient)),
      );
      void queries.invalidateQueries({ queryKey });
    },
  });
}

export async function remove(id: string): Promise<void> {
  await api.DELETE("/api/v1/notifications/recipients/{id}", { params: { path: { id } } });
}

export function useOrder() {
  const queries = useQueryClient();
  return useMutation({
    scope: { id: "recipients-order" },
    mutationFn: async ({ id, to }: { id: string; to: number }) => {
      const known = queries.getQueryData(queryKey) ?? [];
      const from = known.findIndex((recipient) => recipient.id === id);
      if (from < 0) return known;
      await queries.cancelQueries({ queryKey });
      const next = reordered(known, from, to);
      queries.setQueryData(queryKey, next);
      const ids = next.map((recipient) => recipient.id);
      const { recipients } = await the(api.PUT("/api/v1/notifications/recipients/order", { body: { ids } }));
      return recipients;
    },
    onSuccess: (recipients) => queries.setQueryData(queryKey, recipients),
    onError: (error) => {
      toastError("Couldn't save the order", error);
      void queries.invalidateQueries({ queryKey });
    },
  });
}

export function parsePhone(phone: string, signal: AbortSignal): Promise<ParsedPhone> {
  return the(api.POST("/api/v1/notifications/recipients/parse-phone", { body: { phone }, signal }));
}
