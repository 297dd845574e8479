/** Dismisses the warning for a text whose delivery status is unknown. */
import { useMutation } from "@tanstack/react-query";
import { api } from "../../../api/client.ts";
import { queries } from "../../../app/queries.ts";
import { Button } from "../../../ui/button.tsx";
import { toastError } from "../../../ui/toast.tsx";
import { exactly } from "../../../ui/when.ts";
import { healthQuery } from "../../health/queries.ts";
import type { Delivery } from "../types.ts";
import { isCall, isForCustomer } from "../way.ts";

/** Any other reason means the text is no longer needed. */
const TO_SEE_TO = ["never_found", "provider_silent"];

export function Settle({ delivery }: { delivery: Delivery }) {
  const { id, state, reason, acknowledged_at } = delivery;
  const acknowledge = useMutation({
    mutationFn: () =>
      api.POST("/api/v1/notifications/deliveries/{id}/acknowledge", { params: { path: { id } } }),
    onError: (error) => toastError("Couldn't mark as resolved", error),
    onSettled: () =>
      Promise.all([
        queries.invalidateQueries({ queryKey: ["deliveries"] }),
        queries.invalidateQueries(healthQuery),
      ]),
  });
  if (isForCustomer(delivery) || isCall(delivery) || state !== "unknown" || !TO_SEE_TO.includes(reason ?? ""))
    return null;
  if (acknowledged_at) return <p>Resolved: {exactly(acknowledged_at)}</p>;
  return (
    <div>
      <Button small busy={acknowledge.isPending} onClick={() => acknowledge.mutate()}>
        Mark as resolved
      </Button>
    </div>
  );
}
