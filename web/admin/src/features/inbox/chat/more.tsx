/** Overflow menu for less common chat actions. */
import { useOnlineEntry } from "../../../app/network.ts";
import { useIsPhone, useIsWide } from "../../../app/screen.ts";
import { useMe } from "../../../app/session.ts";
import { buttonClass } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { MenuButton } from "../../../ui/menu-button.tsx";
import { useFollowUp } from "../follow-up.ts";
import { inHours, time, tomorrowMorning } from "../time.ts";
import { keeperOf } from "../words.ts";
import type { ChatProps } from "./dialogs.tsx";
import { useAfterChat } from "./use-after-chat.ts";

export function More({
  conversation: chat,
  actions,
  ask,
  closeOrReopen,
}: ChatProps & { closeOrReopen: () => void }) {
  const isAdmin = useMe().role === "admin";
  const [isPhone, isWide] = [useIsPhone(), useIsWide()];
  const remind = useFollowUp(chat.id).set;
  const online = useOnlineEntry();
  const { hasMail, wouldAsk } = useAfterChat(chat);
  const isOpen = chat.status !== "closed";
  const again = chat.blocked ? "Unblock" : "Reopen chat";
  return (
    <MenuButton
      label="More"
      className={buttonClass("icon")}
      align="end"
      entries={[
        [
          isPhone && {
            icon: isOpen ? "check" : "reopen",
            label: isOpen ? "Close chat" : again,
            run: closeOrReopen,
            ...online,
          },
          // If the customer is waiting, the close dialog offers this option instead.
          wouldAsk &&
            !chat.waiting_since && {
              icon: "check",
              label: "Close without asking for a rating",
              run: () => actions.close(chat, { ask: false }),
              ...online,
            },
          !isWide && { icon: "person", label: "Customer details", run: () => ask("customer") },
          isOpen &&
            !keeperOf(chat) && {
              icon: "forward",
              label: "Claim chat",
              run: () => actions.claim(chat),
              ...online,
            },
          isOpen && { icon: "people", label: "Assign…", run: () => ask("give"), ...online },
          !!chat.waiting_since && {
            icon: "archive",
            label: "No reply needed",
            run: () => actions.endWait(chat),
            ...online,
          },
          { icon: "clock", label: "Remind me in an hour", run: () => remind(inHours(1)), ...online },
          {
            icon: "sun",
            label: "Remind me tomorrow",
            hint: time(tomorrowMorning()),
            run: () => remind(tomorrowMorning()),
            ...online,
          },
        ],
        [
          hasMail && { icon: "mail", label: "Email transcript…", run: () => ask("mail"), ...online },
          !chat.blocked && { icon: "stop", label: "Block…", run: () => ask("block"), ...online },
          { icon: "link", label: "Revoke chat links", run: () => actions.revokeLinks(chat), ...online },
          isAdmin && {
            icon: "trash",
            label: "Delete chat…",
            danger: true,
            run: () => ask("delete"),
            ...online,
          },
        ],
      ]}
    >
      <Icon name="more" />
    </MenuButton>
  );
}
