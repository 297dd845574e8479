/** Confirms deleting a chat, or all of a customer's chats at their request. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { describeDeletion } from "@deskbell/core/conversations/file-strings.ts";
import { formatRelativeTime } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { sameCustomerQuery } from "../../../../conversations/queries.ts";
import { useNowEverySecond } from "../../../../time/use-now.ts";
import { Checkbox } from "../../../../ui/checkbox.tsx";
import { ConfirmDialog } from "../../../../ui/confirm-dialog.tsx";
import { useFileStorage } from "../../../health/queries.ts";
import type { ChatDialogProps } from "./lazy-dialogs.tsx";

/** The maximum number of other chats to list by name. */
const MAX_LISTED = 8;
/** The server returns at most this many chats, so there may be more. */
const SERVER_LIMIT = 200;

export function DeleteDialog({ conversation, actions, onClose }: ChatDialogProps) {
  const now = useNowEverySecond();
  const storage = useFileStorage();
  const { data: others = [] } = useQuery(sameCustomerQuery(conversation));
  const [withOthers, setWithOthers] = useState(false);

  // Anyone can enter someone else's number, so list possible mismatches first.
  const needsReview = (other: Conversation) =>
    other.status === "waiting" || customerName(other) !== customerName(conversation);
  const labels = [...others.filter(needsReview), ...others.filter((other) => !needsReview(other))]
    .slice(0, MAX_LISTED)
    .map((other) => {
      const suffix = other.status === "waiting" ? ", waiting for a reply" : "";
      return `${customerName(other)}, ${formatRelativeTime(other.last_message_at, now)}${suffix}`;
    });
  if (others.length > MAX_LISTED) {
    labels.push(others.length < SERVER_LIMIT ? `${others.length - MAX_LISTED} more` : "many more");
  }

  const whichOthers = others.length < SERVER_LIMIT ? `their ${others.length}` : "all their";

  return (
    <ConfirmDialog
      open
      onClose={onClose}
      title={`Delete the chat with ${customerName(conversation)}?`}
      action="Delete permanently"
      onConfirm={() => actions.remove(conversation, withOthers ? others : [])}
    >
      <p>
        This deletes the chat's messages, notes, texts, and links for both you and the customer. It can't be
        undone. Texts already sent stay on recipients' phones and in Twilio's log.
      </p>
      {storage && <p>The chat and its files will be {describeDeletion(storage.backup_days)}.</p>}
      {others.length > 0 && (
        <Checkbox
          label={
            others.length === 1 ? "Delete their other chat too" : `Delete ${whichOthers} other chats too`
          }
          hint={`Matched by email or phone number, which anyone can enter. Make sure this is the same person: ${labels.join("; ")}`}
          checked={withOthers}
          onChange={setWithOthers}
        />
      )}
    </ConfirmDialog>
  );
}
