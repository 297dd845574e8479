/** Confirms blocking a chat. */
import type { Conversation } from "../../../api/types.ts";
import { nameOf } from "../../../conversations/name.ts";
import { Confirm } from "../../../ui/confirm.tsx";
import type { Actions } from "../actions.ts";

interface Props {
  conversation: Conversation;
  actions: Actions;
  onClose: () => void;
}

export function BlockDialog({ conversation, actions, onClose }: Props) {
  return (
    <Confirm
      open
      onClose={onClose}
      title={`Block the chat with ${nameOf(conversation)}?`}
      action="Block"
      run={() => actions.block(conversation)}
    >
      <p>
        This closes the chat. New messages are saved, but no one is notified. If the chat started by text, the
        phone number is blocked too. To undo this, unblock, claim, or reply to the chat.
      </p>
    </Confirm>
  );
}
