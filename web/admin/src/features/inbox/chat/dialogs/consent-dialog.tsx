/** Records that the customer told a teammate they may be texted. */
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { undeliveredLabel } from "@deskbell/core/conversations/strings.ts";
import { ConfirmDialog } from "../../../../ui/confirm-dialog.tsx";
import { ConsentScript } from "../../consent-script.tsx";
import type { ChatDialogProps } from "./lazy-dialogs.tsx";

export function ConsentDialog({ conversation, actions, onClose }: ChatDialogProps) {
  return (
    <ConfirmDialog
      open
      onClose={onClose}
      title={`Did ${customerName(conversation)} agree to texts?`}
      action="Record consent"
      variant="primary"
      onConfirm={() => actions.recordConsent(conversation)}
    >
      <p>
        <ConsentScript />
      </p>
      <p>We'll save your name and the time. Your next reply can then be texted, unless they've opted out.</p>
      {undeliveredLabel(conversation) && (
        <p>That text may include your undelivered reply. To leave it out, select Done before you reply.</p>
      )}
    </ConfirmDialog>
  );
}
