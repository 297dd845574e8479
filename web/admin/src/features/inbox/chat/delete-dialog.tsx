/** Confirms deleting a chat, or all of a customer's chats at their request. */
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { Conversation } from "../../../api/types.ts";
import { nameOf } from "../../../conversations/name.ts";
import { sameCustomerQuery } from "../../../conversations/queries.ts";
import { Checkbox } from "../../../ui/checkbox.tsx";
import { Confirm } from "../../../ui/confirm.tsx";
import { useFileStorage } from "../../health/queries.ts";
import type { Actions } from "../actions.ts";
import { useNow } from "../clock.ts";
import { whenGone } from "../files/words.ts";
import { when } from "../time.ts";

/** The maximum number of other chats to list by name. */
const NAMED = 8;
/** The server returns at most this many chats, so there may be more. */
const LISTED = 200;

interface Props {
  conversation: Conversation;
  actions: Actions;
  onClose: () => void;
}

export function DeleteDialog({ conversation, actions, onClose }: Props) {
  const now = useNow();
  const storage = useFileStorage();
  const { data: others = [] } = useQuery(sameCustomerQuery(conversation));
  const [withOthers, setWithOthers] = useState(false);
  // Anyone can enter someone else's number, so list possible mismatches first.
  const isDoubtful = (other: Conversation) =>
    other.status === "waiting" || nameOf(other) !== nameOf(conversation);
  const named = [...others.filter(isDoubtful), ...others.filter((other) => !isDoubtful(other))]
    .slice(0, NAMED)
    .map((other) => {
      const waits = other.status === "waiting" ? ", waiting for a reply" : "";
      return `${nameOf(other)}, ${when(other.last_message_at, now)}${waits}`;
    });
  if (others.length > NAMED)
    named.push(others.length < LISTED ? `${others.length - NAMED} more` : "many more");
  return (
    <Confirm
      open
      onClose={onClose}
      title={`Delete the chat with ${nameOf(conversation)}?`}
      action="Delete permanently"
      run={() => actions.remove(conversation, withOthers ? others : [])}
    >
      <p>
        This deletes the chat's messages, notes, texts, and links for both you and the customer. It can't be
        undone. Texts already sent stay on recipients' phones and in Twilio's log.
      </p>
      {storage && <p>The chat and its files will be {whenGone(storage.backup_days)}.</p>}
      {others.length > 0 && (
        <Checkbox
          label={
            others.length === 1
              ? "Delete their other chat too"
              : `Delete ${others.length < LISTED ? `their ${others.length}` : "all their"} other chats too`
          }
          hint={`Matched by email or phone number, which anyone can enter. Make sure this is the same person: ${named.join("; ")}`}
          checked={withOthers}
          onChange={setWithOthers}
        />
      )}
    </Confirm>
  );
}
