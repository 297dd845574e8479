/** Resends a webhook event or transcript email. */
import { useMutation } from "@tanstack/react-query";
import { api } from "../../api/client.ts";
import { Button } from "../../ui/button.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import { readLogsAgain } from "./queries.ts";

export function SendAgain({ id, what }: { id: string; what: string }) {
  const again = useMutation({
    // The response has no body.
    mutationFn: () => api.POST("/api/v1/outgoing/{id}/again", { params: { path: { id } }, parseAs: "text" }),
    onSuccess: () => toast({ title: "Resending…" }),
    onError: (error) => toastError("Couldn't resend", error),
    onSettled: readLogsAgain,
  });
  return (
    <Button look="quiet" busy={again.isPending} onClick={() => again.mutate()}>
      Resend <span className="unseen">{what}</span>
    </Button>
  );
}
