/** Live Chat page: the chat list and the open chat. Phones show one at a time. */
import { Outlet, useNavigate, useParams } from "@tanstack/react-router";
import { lazy, type RefObject, useEffect, useRef, useState } from "react";
import { InsideMain } from "../../app/failures.tsx";
import { openGoTo } from "../../app/go-to/go-to.tsx";
import { HAS_KEYBOARD, useShortcuts } from "../../app/shortcuts.ts";
import { usePageTitle } from "../../ui/page-title.ts";
import { Late, part } from "../../ui/part.tsx";
import { toastMissing } from "../../ui/toast.tsx";
import { DutyPlace } from "../duty/place.tsx";
import { ConnectionNotice } from "./connection-notice.tsx";
import { isFocusLost } from "./focus.ts";
import { ChatList } from "./list/chat-list.tsx";
import { useInbox } from "./list/inbox.ts";
import { ListHeader } from "./list/list-header.tsx";
import styles from "./page.module.css";

const ShortcutHelp = lazy(
  part(() => import("./shortcut-help.tsx").then((module) => ({ default: module.ShortcutHelp }))),
);
const Warnings = lazy(part(() => import("./list/warnings.tsx")));
const AppCard = lazy(part(() => import("../phone/card.tsx")));

export function InboxPage() {
  const { id = null } = useParams({ strict: false });
  const inbox = useInbox();
  const [helping, setHelping] = useState(false);
  const navigate = useNavigate();
  const go = (by: 1 | -1) => {
    const { conversations } = inbox;
    const place = conversations.findIndex((one) => one.id === id);
    const next = conversations[place < 0 ? 0 : place + by];
    if (next) void navigate({ to: "/inbox/$id", params: { id: next.id }, search: true });
  };
  useShortcuts({
    j: () => go(1),
    k: () => go(-1),
    "/": openGoTo,
    "?": () => setHelping(true),
  });
  const chat = useRef<HTMLDivElement>(null);
  useFocusMoved(chat, id);
  usePageTitle("Live Chat");
  return (
    <main className={styles.inbox} data-pane={id ? "chat" : "list"}>
      <ConnectionNotice />
      <section className={styles.list} aria-label="Chats">
        <ListHeader inbox={inbox} />
        <DutyPlace />
        <Late>
          <Warnings />
        </Late>
        {!HAS_KEYBOARD.matches && (
          <Late>
            <AppCard />
          </Late>
        )}
        <ChatList inbox={inbox} openId={id} />
      </section>
      <div ref={chat} className={styles.chat} tabIndex={-1}>
        <InsideMain value={true}>
          <Outlet />
        </InsideMain>
      </div>
      {helping && (
        <Late
          onMissing={() => {
            setHelping(false);
            toastMissing();
          }}
        >
          <ShortcutHelp onClose={() => setHelping(false)} />
        </Late>
      )}
    </main>
  );
}

/** On phones, opening a chat hides the focused row, so focus moves to the chat. */
function useFocusMoved(chat: RefObject<HTMLElement | null>, openId: string | null): void {
  const before = useRef(openId);
  useEffect(() => {
    if (openId !== null && openId !== before.current && isFocusLost()) chat.current?.focus();
    before.current = openId;
  }, [chat, openId]);
}
