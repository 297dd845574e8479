/** Confirms opting a customer out of texts. */
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { ConfirmDialog } from "../../../../ui/confirm-dialog.tsx";
import type { ChatDialogProps } from "./lazy-dialogs.tsx";

export function StopTextingDialog({ conversation, actions, onClose }: ChatDialogProps) {
  return (
    <ConfirmDialog
      open
      onClose={onClose}
      title={`Stop texting ${customerName(conversation)}?`}
      action="Stop texting"
      onConfirm={() => actions.stopTexting(conversation)}
    >
      <p>We won't text this number again, in any chat. Only the customer can undo this, by texting START.</p>
    </ConfirmDialog>
  );
}
