/** Live Chat page: the chat list and the open chat. Phones show one at a time. */

import { Outlet, useNavigate, useParams } from "@tanstack/react-router";
import { lazy, type RefObject, useEffect, useRef, useState } from "react";
import { AfterFirstScreen } from "../../app/after-first-screen.tsx";
import { openCommandPalette } from "../../app/command-palette/command-palette.tsx";
import { InsideMain } from "../../app/route-fallbacks.tsx";
import { HAS_KEYBOARD, useShortcuts } from "../../app/shortcuts.ts";
import { LazyBoundary, lazyImport } from "../../ui/lazy-import.tsx";
import { usePageTitle } from "../../ui/page-title.ts";
import { toastChunkLoadError } from "../../ui/toast.tsx";
import { OnCallBanner } from "../on-call/banner.tsx";
import { ConnectionNotice } from "./connection-notice.tsx";
import { isFocusLost } from "./is-focus-lost.ts";
import { ChatList } from "./list/chat-list.tsx";
import { ListHeader } from "./list/list-header.tsx";
import { useInbox } from "./list/use-inbox.ts";
import { matchHash } from "./match-link.ts";
import styles from "./page.module.css";

const ShortcutHelp = lazy(
  lazyImport(() => import("./shortcut-help.tsx").then((module) => ({ default: module.ShortcutHelp }))),
);
const SetupWarnings = lazy(lazyImport(() => import("./list/setup-warnings.tsx")));
const InstallAppCard = lazy(lazyImport(() => import("../push-notifications/install-app-card.tsx")));

export function InboxPage() {
  const { id = null } = useParams({ strict: false });
  const inbox = useInbox();
  const [isHelpOpen, setHelpOpen] = useState(false);
  const navigate = useNavigate();

  const openAdjacent = (offset: 1 | -1) => {
    const { conversations } = inbox;
    const index = conversations.findIndex((conversation) => conversation.id === id);
    const next = conversations[index < 0 ? 0 : index + offset];
    if (next) {
      void navigate({ to: "/inbox/$id", params: { id: next.id }, search: true, ...matchHash(next) });
    }
  };
  useShortcuts({
    j: () => openAdjacent(1),
    k: () => openAdjacent(-1),
    "/": openCommandPalette,
    "?": () => setHelpOpen(true),
  });

  const chat = useRef<HTMLDivElement>(null);
  useFocusOnOpen(chat, id);
  usePageTitle("Live Chat");

  return (
    <main className={styles.inbox} data-pane={id ? "chat" : "list"}>
      <ConnectionNotice />
      <section className={styles.list} aria-label="Chats">
        <ListHeader inbox={inbox} />
        <OnCallBanner />
        <AfterFirstScreen>
          <SetupWarnings />
        </AfterFirstScreen>
        {!HAS_KEYBOARD.matches && (
          <AfterFirstScreen>
            <InstallAppCard />
          </AfterFirstScreen>
        )}
        <ChatList inbox={inbox} openId={id} />
      </section>
      <div ref={chat} className={styles.chat} tabIndex={-1}>
        <InsideMain value={true}>
          <Outlet />
        </InsideMain>
      </div>
      {isHelpOpen && (
        <LazyBoundary
          onLoadError={() => {
            setHelpOpen(false);
            toastChunkLoadError();
          }}
        >
          <ShortcutHelp onClose={() => setHelpOpen(false)} />
        </LazyBoundary>
      )}
    </main>
  );
}

/** On phones, opening a chat hides the focused row, so focus moves to the chat. */
function useFocusOnOpen(chat: RefObject<HTMLElement | null>, openId: string | null): void {
  const previousId = useRef(openId);
  useEffect(() => {
    if (openId !== null && openId !== previousId.current && isFocusLost()) {
      chat.current?.focus();
    }
    previousId.current = openId;
  }, [chat, openId]);
}
