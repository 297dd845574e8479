/** The chat view: header, messages, composer, and customer details on wide screens. */

import { Problem } from "@deskbell/core/api/problem.ts";
import type { Conversation } from "@deskbell/core/api/types.ts";
import { unseenAssignment } from "@deskbell/core/conversations/strings.ts";
import { useQuery } from "@tanstack/react-query";
import { Link, useLocation, useNavigate, useParams } from "@tanstack/react-router";
import { lazy, useEffect, useEffectEvent, useState } from "react";
import { useIsWide } from "../../../app/breakpoints.ts";
import { useIsOffline } from "../../../app/offline-status.ts";
import { useMe } from "../../../app/session.ts";
import { useReplyField, useShortcuts } from "../../../app/shortcuts.ts";
import { conversationQuery } from "../../../conversations/queries.ts";
import { useEngine, useLive } from "../../../live/provider.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/empty-state.tsx";
import { isUserActive, onUserReturn } from "../../../ui/idle-detection.ts";
import { LazyBoundary, lazyImport } from "../../../ui/lazy-import.tsx";
import { Spinner } from "../../../ui/spinner.tsx";
import { toast, toastChunkLoadError } from "../../../ui/toast.tsx";
import { type DraftKind, useDraft, useDraftKind } from "../drafts.ts";
import { FileOverlays } from "../files/file-overlays.tsx";
import { type ChatActions, useChatActions } from "../use-chat-actions.ts";
import { CallPrompt } from "./banners/call-prompt.tsx";
import { ClaimPrompt } from "./banners/claim-prompt.tsx";
import styles from "./chat.module.css";
import { Composer } from "./composer/composer.tsx";
import { CustomerDetails } from "./details/customer-details.tsx";
import type { ChatDialogName } from "./dialogs/lazy-dialogs.tsx";
import { ChatHeader } from "./header/header.tsx";
import { Messages } from "./timeline/messages.tsx";
import { useReviewRequest } from "./use-review-request.ts";

const ChatDialogs = lazy(lazyImport(() => import("./dialogs/lazy-dialogs.tsx")));

export function ChatPage() {
  const { id } = useParams({ from: "/shell/inbox/$id" });
  const { data, error, refetch } = useQuery(conversationQuery(id));

  if (data) {
    return <Chat key={id} conversation={data} />;
  }
  if (!error) {
    return <Loading key={id} id={id} />;
  }

  const isNotFound = Problem.is(error) && (error.status === 404 || error.status === 400);
  return (
    <div className="centered">
      <EmptyState title={isNotFound ? "Chat not found" : "Couldn't load this chat"} level={1}>
        <p>{isNotFound ? "It may have been deleted, or the link may be incomplete." : error.message}</p>
        {!isNotFound && <Button onClick={() => void refetch()}>Try again</Button>}
        <Link to="/inbox" search={true}>
          View all chats
        </Link>
      </EmptyState>
    </div>
  );
}

/** Text typed while the chat loads goes into its draft. */
function Loading({ id }: { id: string }) {
  const { draft, write } = useDraft(id, useDraftKind(id)[0]);
  useReplyField(id, (typed) => typed && write(draft.text + typed));
  return (
    <div className="centered">
      <Spinner label="Loading chat…" />
      {draft.text && <p dir="auto">Unsent draft: {draft.text}</p>}
    </div>
  );
}

function Chat({ conversation }: { conversation: Conversation }) {
  const [dialog, openDialog] = useState<ChatDialogName | null>(null);
  const [kind, setKind] = useDraftKind(conversation.id);
  const actions = useChatActions();
  const navigate = useNavigate();
  const isWide = useIsWide();

  useChatSubscription(conversation);
  useClaimOnView(conversation, actions);

  const focusComposer = (next: DraftKind) => {
    setKind(next);
    document.getElementById("composer")?.focus();
  };
  useReplyDeepLink(conversation.id, () => focusComposer("reply"));
  const askForReview = useReviewRequest(conversation.id, () => focusComposer("reply"));

  const closeOrReopen = () => {
    if (conversation.status === "closed") {
      return actions.reopen(conversation);
    }
    if (conversation.waiting_since) {
      return openDialog("close");
    }
    actions.close(conversation);
  };

  const isOffline = useIsOffline();
  const requireOnline = (run: () => void) =>
    isOffline ? () => void toast({ title: "You're offline" }) : run;
  useShortcuts({
    r: () => focusComposer("reply"),
    n: () => focusComposer("note"),
    a: requireOnline(() => openDialog("give")),
    t: requireOnline(() => actions.claim(conversation)),
    e: requireOnline(closeOrReopen),
    Escape: () => void navigate({ to: "/inbox", search: true }),
  });

  const shared = { conversation, actions, openDialog };
  return (
    <div className={styles.chat}>
      <section className={styles.main} aria-label="Chat">
        <ChatHeader {...shared} closeOrReopen={closeOrReopen} askForReview={askForReview} />
        <FileOverlays conversation={conversation}>
          <Messages conversation={conversation} />
        </FileOverlays>
        <ClaimPrompt conversation={conversation} />
        <CallPrompt conversation={conversation} />
        <Composer
          conversation={conversation}
          kind={kind}
          onKind={focusComposer}
          onConsent={() => openDialog("consent")}
          onSaveNumber={() => openDialog("saveNumber")}
        />
      </section>
      {isWide && (
        <section className={styles.customer} aria-label="Customer">
          <h2>Customer</h2>
          <CustomerDetails {...shared} />
        </section>
      )}
      {dialog && (
        <LazyBoundary
          onLoadError={() => {
            openDialog(null);
            toastChunkLoadError();
          }}
        >
          <ChatDialogs {...shared} dialog={dialog} />
        </LazyBoundary>
      )}
    </div>
  );
}

/** The reply action in a push notification links here with `#answer`. */
function useReplyDeepLink(id: string, focusComposer: () => void): void {
  const isRequested = useLocation({
    select: ({ pathname, hash }) => hash === "answer" && pathname.endsWith(id),
  });
  const navigate = useNavigate();
  const startReply = useEffectEvent(() =>
    navigate({ to: ".", search: true, replace: true }).then(focusComposer),
  );
  useEffect(() => {
    if (isRequested) {
      void startReply();
    }
  }, [isRequested]);
}

/** Subscribes to the open chat and shows teammates that the user is viewing it. */
function useChatSubscription(conversation: Conversation): void {
  const engine = useEngine();
  const { id } = conversation;
  useEffect(() => engine.open(conversation), [engine, conversation]);
  useEffect(() => {
    const reportViewing = () => {
      const conversationId = document.visibilityState === "visible" ? id : null;
      engine.dispatch({ type: "looked", conversationId });
    };
    reportViewing();
    document.addEventListener("visibilitychange", reportViewing);
    return () => {
      document.removeEventListener("visibilitychange", reportViewing);
      engine.dispatch({ type: "looked", conversationId: null });
    };
  }, [engine, id]);
}

/** Viewing an assigned chat claims it, so the assignee isn't texted. An emergency needs a deliberate claim. */
function useClaimOnView(conversation: Conversation, actions: ChatActions): void {
  const me = useMe();
  const assignmentId = conversation.escalating ? undefined : unseenAssignment(me.id, conversation)?.id;
  const thread = useLive((state) => state.threads[conversation.id]);
  const isLoaded = thread?.phase === "ready" && !thread.isCached;

  const claim = useEffectEvent(() => actions.claim(conversation));
  useEffect(() => {
    if (!assignmentId || !isLoaded) {
      return;
    }

    if (isUserActive() && document.hasFocus()) {
      return claim();
    }

    const stop = onUserReturn(claim);
    addEventListener("focus", claim);
    return () => {
      stop();
      removeEventListener("focus", claim);
    };
  }, [assignmentId, isLoaded]);
}
