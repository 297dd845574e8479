/** Administrator actions for a teammate's phone and login. */
import type { Invitation, Member } from "@deskbell/core/api/types.ts";
import { useState } from "react";
import { buttonClass } from "../../ui/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import type { MenuEntry } from "../../ui/menu-button.tsx";
import { MenuButton } from "../../ui/menu-button.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import { RecipientDialog } from "../notifications/recipients/recipient-dialog.tsx";
import { RemoveRecipientDialog } from "../notifications/recipients/remove-dialog.tsx";
import { DisableDialog } from "./disable-dialog.tsx";
import { ResetPasswordDialog } from "./reset-password-dialog.tsx";
import { RevokeDialog } from "./revoke-dialog.tsx";
import { RoleDialog } from "./role-dialog.tsx";
import { setActive } from "./set-active.ts";
import type { Teammate } from "./teammates.ts";

type DialogName = "phone" | "remove" | "role" | "reset" | "disable" | "revoke";

interface Props {
  teammate: Teammate;
  isMe: boolean;
  onInvite: () => void;
}

export function TeammateMenu({ teammate: { name, member, invitation, recipient }, isMe, onInvite }: Props) {
  const [dialog, setDialog] = useState<DialogName | null>(null);
  const close = () => setDialog(null);

  const phoneEntries: MenuEntry[] = recipient
    ? [
        { icon: "sms", label: "Edit number and notifications", run: () => setDialog("phone") },
        { icon: "trash", label: "Remove number", danger: true, run: () => setDialog("remove") },
      ]
    : [
        {
          icon: "sms",
          label: "Add mobile number",
          disabled: member?.active === false,
          run: member ? () => setDialog("phone") : onInvite,
        },
      ];
  const loginEntries = member
    ? memberEntries(member, isMe, setDialog)
    : invitationEntries(invitation, onInvite, () => setDialog("revoke"));

  return (
    <>
      <MenuButton
        className={buttonClass("icon")}
        label={`Manage ${name}`}
        align="end"
        entries={[loginEntries, phoneEntries]}
      >
        <Icon name="more" />
      </MenuButton>
      <RecipientDialog
        recipient={recipient ?? null}
        member={member}
        open={dialog === "phone"}
        onClose={close}
      />
      {recipient && (
        <RemoveRecipientDialog recipient={recipient} open={dialog === "remove"} onClose={close} />
      )}
      {invitation && (
        <RevokeDialog
          invitation={invitation}
          recipient={recipient}
          open={dialog === "revoke"}
          onClose={close}
        />
      )}
      {member && (
        <>
          <RoleDialog member={member} open={dialog === "role"} onClose={close} />
          <ResetPasswordDialog member={member} open={dialog === "reset"} onClose={close} />
          <DisableDialog member={member} open={dialog === "disable"} onClose={close} />
        </>
      )}
    </>
  );
}

function memberEntries(
  { id, name, active }: Member,
  isMe: boolean,
  open: (dialog: DialogName) => void,
): MenuEntry[] {
  const enable = () =>
    setActive(id, { active: true }).then(
      () =>
        toast({
          title: `${name} can log in again`,
          text: "To resume their texts, add or confirm their number.",
        }),
      (error) => toastError(`Couldn't enable ${name}`, error),
    );

  return [
    { icon: "person", label: "Edit name and role", run: () => open("role") },
    { icon: "key", label: "Reset password", disabled: !active || isMe, run: () => open("reset") },
    active
      ? { icon: "lock", label: "Disable", disabled: isMe, run: () => open("disable") }
      : { icon: "reopen", label: "Enable", run: enable },
  ];
}

function invitationEntries(
  invitation: Invitation | undefined,
  onInvite: () => void,
  onRevoke: () => void,
): MenuEntry[] {
  if (!invitation) {
    return [{ icon: "key", label: "Give them a login", run: onInvite }];
  }
  return [
    { icon: "link", label: "Create a new link", run: onInvite },
    { icon: "lock", label: "Revoke invitation", run: onRevoke },
  ];
}
