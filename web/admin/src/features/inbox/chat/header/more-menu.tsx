/** Overflow menu for less common chat actions. */

import { hasUrgentBadge } from "@deskbell/core/conversations/filter-and-sort.ts";
import { assigneeName, mayRecordConsent } from "@deskbell/core/conversations/strings.ts";
import { useIsPhone, useIsWide } from "../../../../app/breakpoints.ts";
import { useDisabledWhenOffline } from "../../../../app/offline-status.ts";
import { buttonClass } from "../../../../ui/button.tsx";
import { Icon } from "../../../../ui/icon.tsx";
import { MenuButton } from "../../../../ui/menu-button.tsx";
import type { ChatProps } from "../dialogs/lazy-dialogs.tsx";
import { usePostChat } from "../use-post-chat.ts";

export interface HeaderProps extends ChatProps {
  closeOrReopen: () => void;
  askForReview: () => void;
}

export function MoreMenu({
  conversation: chat,
  actions,
  openDialog,
  closeOrReopen,
  askForReview,
}: HeaderProps) {
  const isPhone = useIsPhone();
  const isWide = useIsWide();
  const online = useDisabledWhenOffline();
  const { hasEmail, canAskForReview, willAskForRating } = usePostChat(chat);

  const isOpen = chat.status !== "closed";
  const isUrgent = hasUrgentBadge(chat);
  const reopenLabel = chat.blocked ? "Unblock" : "Reopen chat";

  return (
    <MenuButton
      label="More"
      className={buttonClass("icon")}
      align="end"
      entries={[
        [
          isPhone && {
            icon: isOpen ? "check" : "reopen",
            label: isOpen ? "Close chat" : reopenLabel,
            run: closeOrReopen,
            ...online,
          },
          // If the customer is waiting, the close dialog offers this option instead.
          willAskForRating &&
            !chat.waiting_since && {
              icon: "check",
              label: "Close without asking for a rating",
              run: () => actions.close(chat, { ask: false }),
              ...online,
            },
          !isWide && { icon: "person", label: "Customer details", run: () => openDialog("customer") },
          isOpen &&
            !assigneeName(chat) && {
              icon: "forward",
              label: "Claim chat",
              run: () => actions.claim(chat),
              ...online,
            },
          isOpen && { icon: "people", label: "Assign…", run: () => openDialog("give"), ...online },
          isOpen &&
            isUrgent && {
              icon: "forward",
              label: "Pass to the team",
              run: () => actions.pass(chat),
              ...online,
            },
          !!chat.waiting_since && {
            icon: "archive",
            label: "No reply needed",
            run: () => actions.markNoReplyNeeded(chat),
            ...online,
          },
          !!chat.waiting_since && {
            icon: "phone",
            label: "I spoke to them",
            run: () => actions.logCall(chat, true),
            ...online,
          },
          isOpen && {
            icon: "bell",
            label: isUrgent ? "Not urgent" : "Mark urgent",
            run: () => (isUrgent ? actions.markNotUrgent(chat) : actions.markUrgent(chat)),
            ...online,
          },
          { icon: "clock", label: "Remind me…", run: () => openDialog("reminder"), ...online },
        ],
        [
          canAskForReview && { icon: "link", label: "Ask for a review", run: askForReview, ...online },
          hasEmail && { icon: "mail", label: "Email transcript…", run: () => openDialog("mail"), ...online },
          mayRecordConsent(chat) && {
            icon: "sms",
            label: "Customer agreed to texts…",
            run: () => openDialog("consent"),
            ...online,
          },
          chat.reach.can_text && {
            icon: "stop",
            label: "Stop texting this customer…",
            run: () => openDialog("stopTexting"),
            ...online,
          },
          !chat.blocked && { icon: "stop", label: "Block…", run: () => openDialog("block"), ...online },
        ],
      ]}
    >
      <Icon name="more" />
    </MenuButton>
  );
}
