/** Confirms closing a chat that still needs a reply. */
import { useState } from "react";
import type { Conversation } from "../../../api/types.ts";
import { nameOf } from "../../../conversations/name.ts";
import { Checkbox } from "../../../ui/checkbox.tsx";
import { Confirm } from "../../../ui/confirm.tsx";
import type { Actions } from "../actions.ts";
import { notReached } from "../words.ts";
import { useAfterChat } from "./use-after-chat.ts";

interface Props {
  conversation: Conversation;
  actions: Actions;
  onClose: () => void;
}

export function CloseDialog({ conversation, actions, onClose }: Props) {
  const { urgent_since, preview } = conversation;
  const { wouldAsk } = useAfterChat(conversation);
  const [ask, setAsk] = useState(true);
  return (
    <Confirm
      open
      onClose={onClose}
      title={`Close ${urgent_since ? "this urgent chat" : "this chat"} without replying?`}
      action="Close anyway"
      run={async () => actions.close(conversation, { ask })}
    >
      <p>
        <bdi>{nameOf(conversation)}</bdi>
        {notReached(conversation) ? " hasn't received your reply" : " is still waiting"}
        {preview?.author === "visitor" ? (
          <>
            : <q dir="auto">{preview.body}</q>
          </>
        ) : (
          "."
        )}
      </p>
      <p>They'll see “This chat has ended,” and your team won't be reminded to reply.</p>
      {wouldAsk && <Checkbox label="Ask for a rating" checked={ask} onChange={setAsk} />}
    </Confirm>
  );
}
