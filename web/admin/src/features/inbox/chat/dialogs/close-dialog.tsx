/** Confirms closing a chat that still needs a reply. */

import type { Outcome } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { undeliveredLabel } from "@deskbell/core/conversations/strings.ts";
import { useState } from "react";
import { Checkbox } from "../../../../ui/checkbox.tsx";
import { ConfirmDialog } from "../../../../ui/confirm-dialog.tsx";
import { OutcomeButtons } from "../details/outcome-buttons.tsx";
import { usePostChat } from "../use-post-chat.ts";
import type { ChatDialogProps } from "./lazy-dialogs.tsx";

export function CloseDialog({ conversation, actions, onClose }: ChatDialogProps) {
  const { urgent_since, preview } = conversation;
  const { willAskForRating } = usePostChat(conversation);
  const [ask, setAsk] = useState(true);
  const [outcome, setOutcome] = useState<Outcome | null>();

  return (
    <ConfirmDialog
      open
      onClose={onClose}
      title={`Close ${urgent_since ? "this urgent chat" : "this chat"} without replying?`}
      action="Close anyway"
      onConfirm={async () => actions.close(conversation, { ask, ...(outcome !== undefined && { outcome }) })}
    >
      <p>
        <bdi>{customerName(conversation)}</bdi>
        {undeliveredLabel(conversation) ? " hasn't received your reply" : " is still waiting"}
        {preview?.author === "visitor" ? (
          <>
            : <q dir="auto">{preview.body}</q>
          </>
        ) : (
          "."
        )}
      </p>
      <p>They'll see “This chat has ended,” and your team won't be reminded to reply.</p>
      <OutcomeButtons
        value={outcome === undefined ? (conversation.outcome ?? null) : outcome}
        onChange={setOutcome}
      />
      {willAskForRating && <Checkbox label="Ask for a rating" checked={ask} onChange={setAsk} />}
    </ConfirmDialog>
  );
}
