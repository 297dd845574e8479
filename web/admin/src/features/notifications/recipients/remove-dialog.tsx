/** Confirms the removal of a recipient. */

import { queryClient } from "../../../app/query-client.ts";
import { ConfirmDialog } from "../../../ui/confirm-dialog.tsx";
import { onCallQuery, routingQuery } from "../../on-call/queries.ts";
import { recipientsQuery } from "../queries.ts";
import type { Recipient } from "../types.ts";
import { removeRecipient } from "./mutations.ts";
import { RemovalImpact } from "./removal-impact.tsx";

interface Props {
  recipient: Recipient;
  open: boolean;
  onClose: () => void;
}

export async function removeAndRefresh({ id }: Recipient): Promise<void> {
  await removeRecipient(id);
  queryClient.setQueryData(recipientsQuery.queryKey, (cached) => cached?.filter((other) => other.id !== id));
  for (const { queryKey } of [routingQuery, onCallQuery]) {
    void queryClient.invalidateQueries({ queryKey });
  }
}

export function RemoveRecipientDialog({ recipient, open, onClose }: Props) {
  return (
    <ConfirmDialog
      open={open}
      onClose={onClose}
      title={`Remove ${recipient.name}?`}
      action="Remove"
      onConfirm={() => removeAndRefresh(recipient)}
    >
      <p>
        <bdi>{recipient.name}</bdi> will stop getting texts
        {recipient.has_device && " and push notifications"}, and links in earlier texts will stop working.
        Their history stays in the delivery log.
      </p>
      <RemovalImpact recipient={recipient} />
    </ConfirmDialog>
  );
}
