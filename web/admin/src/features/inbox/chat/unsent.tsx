/** A reply that is sending, queued, or failed. */
import { useMe } from "../../../app/session.ts";
import { filesOf } from "../../../live/kept-files.ts";
import { waitingIn } from "../../../live/outbox.ts";
import { useEngine, useLive } from "../../../live/provider.tsx";
import type { LiveState, Meanwhile, Pending } from "../../../live/state.ts";
import { Button } from "../../../ui/button.tsx";
import { useDraft } from "../drafts.ts";
import { Files } from "../files/files.tsx";
import styles from "./entry.module.css";

const NO_NETWORK = "Waiting for connection";

export function Unsent({ pending }: { pending: Pending }) {
  const { body, files, phase, meanwhile } = pending;
  return (
    <div className={`${styles.message} ${styles.ours}`} data-phase={phase}>
      {body && (
        <div className={styles.bubble} dir="auto">
          {body}
        </div>
      )}
      {files && <Files files={files.map((file) => ({ ...file, state: "coming" }))} ours from="You" />}
      {meanwhile ? (
        <Question pending={pending} meanwhile={meanwhile} />
      ) : phase === "refused" ? (
        <Refused pending={pending} />
      ) : (
        <Progress pending={pending} />
      )}
    </div>
  );
}

function Progress({ pending }: { pending: Pending }) {
  const { conversationId, clientId } = pending;
  const { edit } = useChoices(pending);
  const words = useLive((state) => progressIn(state, conversationId));
  const isLast = useLive((state) => waitingIn(state, conversationId).at(-1)?.clientId === clientId);
  const isCut = words === NO_NETWORK && isLast;
  return (
    <>
      <p className={styles.meta} role={isLast ? "status" : undefined}>
        {words}
        {isCut && !("SyncManager" in window) && (
          <span className={styles.remedy}>To send it, open Deskbell when you're back online.</span>
        )}
      </p>
      {isCut && (
        <Button small look="quiet" onClick={edit}>
          Cancel send
        </Button>
      )}
    </>
  );
}

/** A chat's first pending reply blocks the rest. */
function progressIn(state: LiveState, chat: string): string {
  const [first] = waitingIn(state, chat);
  if (!first) return "Sending…";
  return first.meanwhile ? "On hold until you review the reply above" : (first.reason ?? NO_NETWORK);
}

function Refused({ pending }: { pending: Pending }) {
  const { retry, edit } = useChoices(pending);
  return (
    <div className={styles.failed} role="alert">
      <span>Not sent: {pending.reason}</span>
      <span>
        <Button small look="quiet" onClick={retry}>
          Retry
        </Button>
        <Button small look="quiet" onClick={edit}>
          Edit
        </Button>
      </span>
    </div>
  );
}

function Question({ pending, meanwhile }: { pending: Pending; meanwhile: Meanwhile }) {
  const { by, said, isCustomer } = meanwhile;
  const { insist, edit, remove } = useChoices(pending);
  return (
    <div className={styles.question} role="alert">
      {said === null ? (
        <p>{by ? `${by} closed this chat in the meantime.` : "This chat was closed in the meantime."}</p>
      ) : (
        <p>
          <bdi>{by ?? "Someone"}</bdi> {isCustomer ? "sent a new message" : "already replied"}
          {said ? ": " : "."}
          <i dir="auto">{said}</i>
        </p>
      )}
      <div>
        <Button look="quiet" onClick={insist}>
          {isCustomer ? "Send anyway" : "Send mine too"}
        </Button>
        <Button look="quiet" onClick={edit}>
          Edit reply
        </Button>
        <Button look="quiet" onClick={remove}>
          Discard reply
        </Button>
      </div>
    </div>
  );
}

function useChoices({ clientId, conversationId, body, files = [] }: Pending) {
  const engine = useEngine();
  const kept = filesOf(useMe().id);
  const { draft, write } = useDraft(conversationId, "reply");
  /** Moves focus because the clicked button is about to unmount. */
  const choose = (type: "retried" | "insisted" | "discarded", focus = "[role=log]") => {
    engine.dispatch({ type, clientId });
    document.querySelector<HTMLElement>(focus)?.focus();
  };
  return {
    retry: () => choose("retried"),
    insist: () => choose("insisted"),
    /**
     * Moves the reply and its files back to the composer, along with any replies queued behind it to preserve order.
     */
    edit() {
      const waiting = waitingIn(engine.state, conversationId);
      const behind = waiting[0]?.clientId === clientId ? waiting.slice(1) : [];
      write([body, ...behind.map((one) => one.body), draft.text].filter(Boolean).join("\n\n"));
      for (const one of behind) engine.dispatch({ type: "discarded", clientId: one.clientId });
      choose("discarded", "#composer");
    },
    remove() {
      for (const { id } of files) kept.remove(id);
      choose("discarded");
    },
  };
}
