/** What an administrator can do with somebody of the team. */
import { useState } from "react";
import type { Member } from "../../api/types.ts";
import buttonStyles from "../../ui/button.module.css";
import { Icon } from "../../ui/icon.tsx";
import { MenuButton } from "../../ui/menu-button.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import { DisableDialog } from "./disable-dialog.tsx";
import { ResetDialog } from "./reset-dialog.tsx";
import { RoleDialog } from "./role-dialog.tsx";
import { setActive } from "./set-active.ts";

type Asked = "role" | "reset" | "disable" | null;

export function MemberMenu({ member, isMe }: { member: Member; isMe: boolean }) {
  const [asked, setAsked] = useState<Asked>(null);
  const close = () => setAsked(null);
  const enable = () =>
    setActive(member.id, { active: true }).then(
      () =>
        toast({
          title: `${member.name} can log in again`,
          text: "To text their phone again, confirm its number under Mobile Notifications.",
        }),
      (error) => toastError(`${member.name} was not enabled`, error),
    );
  return (
    <>
      <MenuButton
        className={buttonStyles.icon}
        label={`Change ${member.name}`}
        align="end"
        entries={[
          [
            { icon: "person", label: "Name and role", run: () => setAsked("role") },
            {
              icon: "key",
              label: "Link for a new password",
              disabled: !member.active || isMe,
              run: () => setAsked("reset"),
            },
          ],
          [
            {
              icon: member.active ? "lock" : "reopen",
              label: member.active ? "Disable" : "Enable again",
              disabled: isMe,
              run: member.active ? () => setAsked("disable") : enable,
            },
          ],
        ]}
      >
        <Icon name="more" />
      </MenuButton>
      <RoleDialog member={member} open={asked === "role"} onClose={close} />
      <ResetDialog member={member} open={asked === "reset"} onClose={close} />
      <DisableDialog member={member} open={asked === "disable"} onClose={close} />
    </>
  );
}
