/** The chat view: header, messages, composer, and customer details on wide screens. */
import { useQuery } from "@tanstack/react-query";
import { Link, useLocation, useNavigate, useParams } from "@tanstack/react-router";
import { lazy, useEffect, useEffectEvent, useState } from "react";
import { Problem } from "../../../api/problem.ts";
import type { Conversation } from "../../../api/types.ts";
import { useIsOffline } from "../../../app/network.ts";
import { useIsWide } from "../../../app/screen.ts";
import { useMe } from "../../../app/session.ts";
import { useAnswerField, useShortcuts } from "../../../app/shortcuts.ts";
import { conversationQuery } from "../../../conversations/queries.ts";
import { useEngine, useLive } from "../../../live/provider.tsx";
import { isWatched, onReturn } from "../../../ui/attention.ts";
import { Button } from "../../../ui/button.tsx";
import { Empty } from "../../../ui/empty.tsx";
import { Late, part } from "../../../ui/part.tsx";
import { Spinner } from "../../../ui/spinner.tsx";
import { toast, toastMissing } from "../../../ui/toast.tsx";
import { type Actions, useActions } from "../actions.ts";
import { type Kind, useDraft, useKind } from "../drafts.ts";
import { OverChat } from "../files/over-chat.tsx";
import { handedTo } from "../words.ts";
import styles from "./chat.module.css";
import { Composer } from "./composer.tsx";
import { Customer } from "./customer.tsx";
import type { Question } from "./dialogs.tsx";
import { ChatHeader } from "./header.tsx";
import { Messages } from "./messages.tsx";

const Dialogs = lazy(part(() => import("./dialogs.tsx")));

export function ChatPage() {
  const { id } = useParams({ from: "/shell/inbox/$id" });
  const { data, error, refetch } = useQuery(conversationQuery(id));
  if (data) return <Chat key={id} conversation={data} />;
  if (!error) return <Loading key={id} id={id} />;
  const gone = Problem.is(error) && (error.status === 404 || error.status === 400);
  return (
    <div className="centred">
      <Empty title={gone ? "Chat not found" : "Couldn't load this chat"} level={1}>
        <p>{gone ? "It may have been deleted, or the link may be incomplete." : error.message}</p>
        {!gone && <Button onClick={() => void refetch()}>Try again</Button>}
        <Link to="/inbox" search={true}>
          View all chats
        </Link>
      </Empty>
    </div>
  );
}

/** Text typed while the chat loads goes into its draft. */
function Loading({ id }: { id: string }) {
  const { draft, write } = useDraft(id, useKind(id)[0]);
  useAnswerField(id, (typed) => typed && write(draft.text + typed));
  return (
    <div className="centred">
      <Spinner label="Loading chat…" />
      {draft.text && <p dir="auto">Unsent draft: {draft.text}</p>}
    </div>
  );
}

function Chat({ conversation }: { conversation: Conversation }) {
  const [question, ask] = useState<Question | null>(null);
  const [kind, setKind] = useKind(conversation.id);
  const actions = useActions();
  const navigate = useNavigate();
  const isWide = useIsWide();
  useFollowing(conversation);
  useTakingUp(conversation, actions);
  const write = (next: Kind) => {
    setKind(next);
    document.getElementById("composer")?.focus();
  };
  useAnswerButton(conversation.id, () => write("reply"));
  const closeOrReopen = () => {
    if (conversation.status === "closed") return actions.reopen(conversation);
    if (conversation.waiting_since) return ask("close");
    actions.close(conversation);
  };
  const isOffline = useIsOffline();
  const online = (run: () => void) => (isOffline ? () => void toast({ title: "You're offline" }) : run);
  useShortcuts({
    r: () => write("reply"),
    n: () => write("note"),
    a: online(() => ask("give")),
    t: online(() => actions.claim(conversation)),
    e: online(closeOrReopen),
    Escape: () => void navigate({ to: "/inbox", search: true }),
  });
  const shared = { conversation, actions, ask };
  return (
    <div className={styles.chat}>
      <section className={styles.main} aria-label="Chat">
        <ChatHeader {...shared} closeOrReopen={closeOrReopen} />
        <OverChat chat={conversation.id}>
          <Messages conversation={conversation} />
        </OverChat>
        <Composer conversation={conversation} kind={kind} onKind={write} />
      </section>
      {isWide && (
        <section className={styles.customer} aria-label="Customer">
          <h2>Customer</h2>
          <Customer {...shared} />
        </section>
      )}
      {question && (
        <Late
          onMissing={() => {
            ask(null);
            toastMissing();
          }}
        >
          <Dialogs {...shared} question={question} />
        </Late>
      )}
    </div>
  );
}

/** The reply action in a push notification links here with `#answer`. */
function useAnswerButton(id: string, write: () => void): void {
  const isPressed = useLocation({
    select: ({ pathname, hash }) => hash === "answer" && pathname.endsWith(id),
  });
  const navigate = useNavigate();
  const answer = useEffectEvent(() => navigate({ to: ".", search: true, replace: true }).then(write));
  useEffect(() => {
    if (isPressed) void answer();
  }, [isPressed]);
}

/** Subscribes to the open chat and shows teammates that the user is viewing it. */
function useFollowing(conversation: Conversation): void {
  const engine = useEngine();
  const { id } = conversation;
  useEffect(() => engine.open(conversation), [engine, conversation]);
  useEffect(() => {
    const look = () => {
      const conversationId = document.visibilityState === "visible" ? id : null;
      engine.dispatch({ type: "looked", conversationId });
    };
    look();
    document.addEventListener("visibilitychange", look);
    return () => {
      document.removeEventListener("visibilitychange", look);
      engine.dispatch({ type: "looked", conversationId: null });
    };
  }, [engine, id]);
}

/** Claims an assigned chat when the assignee views it, so they aren't texted about it. */
function useTakingUp(conversation: Conversation, actions: Actions): void {
  const handOver = handedTo(useMe().id, conversation)?.id;
  const thread = useLive((state) => state.threads[conversation.id]);
  const isRead = thread?.phase === "ready" && !thread.isKept;
  const claim = useEffectEvent(() => actions.claim(conversation));
  useEffect(() => {
    if (!handOver || !isRead) return;
    if (isWatched() && document.hasFocus()) return claim();
    const stop = onReturn(claim);
    addEventListener("focus", claim);
    return () => {
      stop();
      removeEventListener("focus", claim);
    };
  }, [handOver, isRead]);
}
