/** Confirms opting a customer out of texts. */
import type { Conversation } from "../../../api/types.ts";
import { customerName } from "../../../conversations/customer-name.ts";
import { ConfirmDialog } from "../../../ui/confirm-dialog.tsx";
import type { ChatActions } from "../use-chat-actions.ts";

interface Props {
  conversation: Conversation;
  actions: ChatActions;
  onClose: () => void;
}

export function StopTextingDialog({ conversation, actions, onClose }: Props) {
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
