/** Revokes an invitation, and offers to stop the invitee's texts too. */
import type { Invitation } from "@deskbell/core/api/types.ts";
import { formatPhone } from "@deskbell/core/phone.ts";
import { useState } from "react";
import { Checkbox } from "../../ui/checkbox.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { toast } from "../../ui/toast.tsx";
import { RemovalImpact } from "../notifications/recipients/removal-impact.tsx";
import { removeAndRefresh } from "../notifications/recipients/remove-dialog.tsx";
import type { Recipient } from "../notifications/types.ts";
import { revokeInvitation } from "./add-teammate.ts";

interface Props {
  invitation: Invitation;
  recipient: Recipient | undefined;
  open: boolean;
  onClose: () => void;
}

export function RevokeDialog({ invitation, recipient, open, onClose }: Props) {
  const [shouldRemove, setShouldRemove] = useState(true);

  const revoke = async () => {
    if (recipient && shouldRemove) {
      await removeAndRefresh(recipient);
    }
    await revokeInvitation(invitation.id);
    toast({ title: "Invitation revoked" });
  };

  return (
    <ConfirmDialog
      open={open}
      onClose={onClose}
      title={`Revoke ${recipient?.name ?? invitation.name}'s invitation?`}
      action="Revoke"
      onConfirm={revoke}
    >
      <p>Their link will stop working.</p>
      {recipient && (
        <Checkbox
          label={`Also remove ${formatPhone(recipient.phone)}, so it stops getting customers' messages`}
          checked={shouldRemove}
          onChange={setShouldRemove}
        />
      )}
      {recipient && shouldRemove && <RemovalImpact recipient={recipient} />}
    </ConfirmDialog>
  );
}
