/** Recipient mutations. Reordering is optimistic and reverts if the request fails. */
import type { Schemas } from "@deskbell/api-client/admin";
import { formatPhone } from "@deskbell/core/phone.ts";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { api, unwrap } from "../../../api/client.ts";
import { moveItem } from "../../../ui/reorder.ts";
import { toastError } from "../../../ui/toast.tsx";
import { recipientsQuery } from "../queries.ts";
import type { ParsedPhone, Recipient } from "../types.ts";

type AddRecipient = Schemas["AddRecipient"];
type EditRecipient = Schemas["EditRecipient"];

const { queryKey } = recipientsQuery;

export function useAddRecipient() {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: (body: AddRecipient) =>
      unwrap<Recipient>(api.POST("/api/v1/notifications/recipients", { body })),
    onSuccess: (added) => {
      queries.setQueryData(queryKey, (cached) => [...(cached ?? []), added]);
      return queries.invalidateQueries({ queryKey });
    },
  });
}

interface Edit {
  id: string;
  change: EditRecipient;
  /** The number on screen, if it may differ from the cached one. */
  shownPhone?: string;
}

export function useEditRecipient() {
  const queries = useQueryClient();

  /** A teammate may have replaced the number that the user is confirming. */
  const requireSameNumber = async ({ id, shownPhone }: Edit) => {
    const phoneIn = (recipients: readonly Recipient[] = []) =>
      recipients.find((other) => other.id === id)?.phone;
    const shown = shownPhone ?? phoneIn(queries.getQueryData(queryKey));
    const saved = phoneIn(await queries.fetchQuery({ ...recipientsQuery, staleTime: 0 }));

    if (shown && saved && shown !== saved) {
      throw new Error(
        `Someone changed this number to ${formatPhone(saved)}. Check it, then confirm it again.`,
      );
    }
  };

  return useMutation({
    mutationFn: async (edit: Edit) => {
      const { id, change } = edit;
      if (change.verified && !change.phone) {
        await requireSameNumber(edit);
      }
      return unwrap<Recipient>(
        api.PATCH("/api/v1/notifications/recipients/{id}", { params: { path: { id } }, body: change }),
      );
    },
    onSuccess: (edited) => {
      queries.setQueryData(queryKey, (cached) =>
        cached?.map((recipient) => (recipient.id === edited.id ? edited : recipient)),
      );
      void queries.invalidateQueries({ queryKey });
    },
  });
}

export async function removeRecipient(id: string): Promise<void> {
  await api.DELETE("/api/v1/notifications/recipients/{id}", { params: { path: { id } } });
}

export function useReorderRecipients() {
  const queries = useQueryClient();
  return useMutation({
    scope: { id: "recipients-order" },
    mutationFn: async ({ id, to }: { id: string; to: number }) => {
      const cached = queries.getQueryData(queryKey) ?? [];
      const from = cached.findIndex((recipient) => recipient.id === id);
      if (from < 0) {
        return cached;
      }

      await queries.cancelQueries({ queryKey });
      const next = moveItem(cached, from, to);
      queries.setQueryData(queryKey, next);

      const ids = next.map((recipient) => recipient.id);
      const { recipients } = await unwrap(
        api.PUT("/api/v1/notifications/recipients/order", { body: { ids } }),
      );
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
  return unwrap(api.POST("/api/v1/notifications/recipients/parse-phone", { body: { phone }, signal }));
}
