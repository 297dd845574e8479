/** Dismisses the warning for a text whose delivery status is unknown. */

import { formatTimestamp } from "@deskbell/core/time/format.ts";
import { useMutation } from "@tanstack/react-query";
import { api } from "../../../api/client.ts";
import { queryClient } from "../../../app/query-client.ts";
import { Button } from "../../../ui/button.tsx";
import { toastError } from "../../../ui/toast.tsx";
import { healthQuery } from "../../health/queries.ts";
import { isCall, isForCustomer } from "../channel.ts";
import type { Delivery } from "../types.ts";

/** Any other reason means the text is no longer needed. */
const RESOLVABLE_REASONS = ["never_found", "provider_silent"];

export function DismissWarningButton({ delivery }: { delivery: Delivery }) {
  const { id, state, reason, acknowledged_at } = delivery;
  const acknowledge = useMutation({
    mutationFn: () =>
      api.POST("/api/v1/notifications/deliveries/{id}/acknowledge", { params: { path: { id } } }),
    onError: (error) => toastError("Couldn't mark as resolved", error),
    onSettled: () =>
      Promise.all([
        queryClient.invalidateQueries({ queryKey: ["deliveries"] }),
        queryClient.invalidateQueries(healthQuery),
      ]),
  });

  const isResolvable = state === "unknown" && RESOLVABLE_REASONS.includes(reason ?? "");
  if (isForCustomer(delivery) || isCall(delivery) || !isResolvable) {
    return null;
  }
  if (acknowledged_at) {
    return <p>Resolved: {formatTimestamp(acknowledged_at)}</p>;
  }

  return (
    <div>
      <Button small busy={acknowledge.isPending} onClick={() => acknowledge.mutate()}>
        Mark as resolved
      </Button>
    </div>
  );
}
