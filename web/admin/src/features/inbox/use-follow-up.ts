/** "Remind me" for one chat. */
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { api } from "../../api/client.ts";
import { followUpsQuery } from "../../conversations/queries.ts";
import { toastError } from "../../ui/toast.tsx";

interface FollowUpControls {
  dueAt: string | undefined;
  /** Pass `null` to clear the reminder. */
  set: (dueAt: string | null) => void;
}

export function useFollowUp(id: string): FollowUpControls {
  const queries = useQueryClient();
  const dueAt = useQuery(followUpsQuery).data?.find(({ conversation }) => conversation.id === id)?.due_at;
  const params = { path: { id } };
  const { mutate: set } = useMutation({
    mutationFn: (due_at: string | null) =>
      due_at
        ? api.PUT("/api/v1/conversations/{id}/follow-up", { params, body: { due_at } })
        : api.DELETE("/api/v1/conversations/{id}/follow-up", { params }),
    onSuccess: () => queries.invalidateQueries({ queryKey: followUpsQuery.queryKey }),
    onError: (error) => toastError("Couldn't update the reminder", error),
  });
  return { dueAt, set };
}
