/** Confirms blocking a chat. */
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { ConfirmDialog } from "../../../../ui/confirm-dialog.tsx";
import type { ChatDialogProps } from "./lazy-dialogs.tsx";

export function BlockDialog({ conversation, actions, onClose }: ChatDialogProps) {
  return (
    <ConfirmDialog
      open
      onClose={onClose}
      title={`Block the chat with ${customerName(conversation)}?`}
      action="Block"
      onConfirm={() => actions.block(conversation)}
    >
      <p>
        This closes the chat. New messages are saved, but no one is notified, except for one alert a day about
        gas, fire, or carbon monoxide.{" "}
        {conversation.block_covers_ip
          ? "Until midnight, you'll get at most one ordinary and one urgent text an hour about new chats from the same IP address, and no reminders or calls, except for safety hazards."
          : "If the chat started by text or call, the phone number is blocked too."}{" "}
        To undo this, unblock, claim, or reply to the chat.
      </p>
    </ConfirmDialog>
  );
}
