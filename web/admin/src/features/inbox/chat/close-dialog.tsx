/** Asks before a chat is closed whose customer waits. */
import type { Conversation } from "../../../api/types.ts";
import { nameOf } from "../../../conversations/name.ts";
import { Confirm } from "../../../ui/confirm.tsx";
import type { Actions } from "../actions.ts";
import { notReached } from "../words.ts";

interface Props {
  conversation: Conversation;
  actions: Actions;
  onClose: () => void;
}

export function CloseDialog({ conversation, actions, onClose }: Props) {
  const { urgent_since, preview } = conversation;
  return (
    <Confirm
      open
      onClose={onClose}
      title={`Close ${urgent_since ? "this urgent chat" : "this chat"} without an answer?`}
      action="Close anyway"
      run={async () => actions.close(conversation)}
    >
      <p>
        <bdi>{nameOf(conversation)}</bdi>
        {notReached(conversation) ? " has not got your answer" : " still waits"}
        {preview?.author === "visitor" ? (
          <>
            : <q dir="auto">{preview.body}</q>
          </>
        ) : (
          "."
        )}
      </p>
      <p>They will read “This chat was ended”, and nobody is reminded of them any more.</p>
    </Confirm>
  );
}
