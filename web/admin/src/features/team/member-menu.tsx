/** Administrator actions for a team member. */

import type { Member } from "@deskbell/core/api/types.ts";
import { useState } from "react";
import buttonStyles from "../../ui/button.module.css";
import { Icon } from "../../ui/icon.tsx";
import { MenuButton } from "../../ui/menu-button.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import { DisableDialog } from "./disable-dialog.tsx";
import { ResetPasswordDialog } from "./reset-password-dialog.tsx";
import { RoleDialog } from "./role-dialog.tsx";
import { setActive } from "./set-active.ts";

type OpenDialog = "role" | "reset" | "disable" | null;

export function MemberMenu({ member, isMe }: { member: Member; isMe: boolean }) {
  const [dialog, setDialog] = useState<OpenDialog>(null);
  const close = () => setDialog(null);
  const enable = () =>
    setActive(member.id, { active: true }).then(
      () =>
        toast({
          title: `${member.name} can log in again`,
          text: "To resume their texts, confirm their number in Mobile Notifications > Recipients.",
        }),
      (error) => toastError(`Couldn't enable ${member.name}`, error),
    );
  return (
    <>
      <MenuButton
        className={buttonStyles.icon}
        label={`Manage ${member.name}`}
        align="end"
        entries={[
          [
            { icon: "person", label: "Edit name and role", run: () => setDialog("role") },
            {
              icon: "key",
              label: "Reset password",
              disabled: !member.active || isMe,
              run: () => setDialog("reset"),
            },
          ],
          [
            {
              icon: member.active ? "lock" : "reopen",
              label: member.active ? "Disable" : "Enable",
              disabled: isMe,
              run: member.active ? () => setDialog("disable") : enable,
            },
          ],
        ]}
      >
        <Icon name="more" />
      </MenuButton>
      <RoleDialog member={member} open={dialog === "role"} onClose={close} />
      <ResetPasswordDialog member={member} open={dialog === "reset"} onClose={close} />
      <DisableDialog member={member} open={dialog === "disable"} onClose={close} />
    </>
  );
}
