/** A reply that is sending, queued, or failed. */

import { blockedReplies } from "@deskbell/core/live/outbox.ts";
import type { PendingReply, ReplyConflict } from "@deskbell/core/live/state.ts";
import { NO_NETWORK, sendStatusText } from "@deskbell/core/live/strings.ts";
import { useMe } from "../../../../app/session.ts";
import { getAttachmentStore } from "../../../../live/attachment-store.ts";
import { useEngine, useLive } from "../../../../live/provider.tsx";
import { Button } from "../../../../ui/button.tsx";
import { useDraft } from "../../drafts.ts";
import { Attachments } from "../../files/attachments.tsx";
import styles from "./timeline-row.module.css";

export function PendingReplyRow({ pending }: { pending: PendingReply }) {
  const { body, files, phase } = pending;
  return (
    <div className={`${styles.message} ${styles.fromTeam}`} data-phase={phase}>
      {body && (
        <div className={styles.bubble} dir="auto">
          {body}
        </div>
      )}
      {files && <Attachments files={files.map((file) => ({ ...file, state: "coming" }))} ours from="You" />}
      <SendStatus pending={pending} />
    </div>
  );
}

function SendStatus({ pending }: { pending: PendingReply }) {
  if (pending.meanwhile) {
    return <ConflictPrompt pending={pending} meanwhile={pending.meanwhile} />;
  }
  return pending.phase === "refused" ? <SendFailure pending={pending} /> : <Progress pending={pending} />;
}

function Progress({ pending }: { pending: PendingReply }) {
  const { conversationId, clientId } = pending;
  const { edit } = usePendingActions(pending);
  const statusText = useLive((state) => sendStatusText(state, conversationId));
  const isLast = useLive((state) => blockedReplies(state, conversationId).at(-1)?.clientId === clientId);
  const isDisconnected = statusText === NO_NETWORK && isLast;

  return (
    <>
      <p className={styles.meta} role={isLast ? "status" : undefined}>
        {statusText}
        {isDisconnected && !("SyncManager" in window) && (
          <span className={styles.remedy}>To send it, open Deskbell when you're back online.</span>
        )}
      </p>
      {isDisconnected && (
        <Button small variant="quiet" onClick={edit}>
          Cancel send
        </Button>
      )}
    </>
  );
}

function SendFailure({ pending }: { pending: PendingReply }) {
  const { retry, edit } = usePendingActions(pending);
  return (
    <div className={styles.failed} role="alert">
      <span>Not sent: {pending.reason}</span>
      <span>
        <Button small variant="quiet" onClick={retry}>
          Retry
        </Button>
        <Button small variant="quiet" onClick={edit}>
          Edit
        </Button>
      </span>
    </div>
  );
}

function ConflictPrompt({ pending, meanwhile }: { pending: PendingReply; meanwhile: ReplyConflict }) {
  const { isCustomer, isOld } = meanwhile;
  const { sendAnyway, edit, remove } = usePendingActions(pending);

  return (
    <div className={styles.question} role="alert">
      <ConflictReason {...meanwhile} />
      <div>
        <Button variant="quiet" onClick={sendAnyway}>
          {isCustomer || isOld ? "Send anyway" : "Send mine too"}
        </Button>
        <Button variant="quiet" onClick={edit}>
          Edit reply
        </Button>
        <Button variant="quiet" onClick={remove}>
          Discard reply
        </Button>
      </div>
    </div>
  );
}

function ConflictReason({ by, said: newMessage, isCustomer, isOld }: ReplyConflict) {
  if (isOld) {
    return <p>Not sent. You wrote this over an hour ago.</p>;
  }
  if (newMessage === null) {
    return <p>{by ? `${by} closed this chat in the meantime.` : "This chat was closed in the meantime."}</p>;
  }

  return (
    <p>
      <bdi>{by ?? "Someone"}</bdi> {isCustomer ? "sent a new message" : "already replied"}
      {newMessage ? ": " : "."}
      <i dir="auto">{newMessage}</i>
    </p>
  );
}

function usePendingActions({ clientId, conversationId, body, files = [] }: PendingReply) {
  const engine = useEngine();
  const fileStore = getAttachmentStore(useMe().id);
  const { draft, write } = useDraft(conversationId, "reply");

  /** Moves focus because the clicked button is about to unmount. */
  const dispatchAndFocus = (type: "retried" | "insisted" | "discarded", focus = "[role=log]") => {
    engine.dispatch({ type, clientId });
    document.querySelector<HTMLElement>(focus)?.focus();
  };

  return {
    retry: () => dispatchAndFocus("retried"),
    sendAnyway: () => dispatchAndFocus("insisted"),
    /**
     * Moves the reply and its files back to the composer, along with any replies queued behind it to preserve order.
     */
    edit() {
      const waiting = blockedReplies(engine.state, conversationId);
      const blocked = waiting[0]?.clientId === clientId ? waiting.slice(1) : [];
      write([body, ...blocked.map((reply) => reply.body), draft.text].filter(Boolean).join("\n\n"));

      for (const reply of blocked) {
        engine.dispatch({ type: "discarded", clientId: reply.clientId });
      }
      dispatchAndFocus("discarded", "#composer");
    },
    remove() {
      for (const { id } of files) {
        fileStore.remove(id);
      }
      dispatchAndFocus("discarded");
    },
  };
}
