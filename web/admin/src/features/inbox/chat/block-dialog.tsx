/** Asks before a chat is blocked. */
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
        This closes the chat. What they write in it later is kept and rings nobody. If it began by text, that
        number is blocked too. To undo both, unblock, take or answer the chat.
      </p>
    </Confirm>
  );
}
