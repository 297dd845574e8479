/** Where an answer or an internal note is written. What was begun is kept until it is sent. */
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { type KeyboardEvent, useRef, useState } from "react";
import { api } from "../../../api/client.ts";
import type { Conversation } from "../../../api/types.ts";
import { useMe } from "../../../app/session.ts";
import { HAS_KEYBOARD, isTypingHeld, useAnswerField } from "../../../app/shortcuts.ts";
import { nameOf } from "../../../conversations/name.ts";
import { useEngine } from "../../../live/provider.tsx";
import { Button } from "../../../ui/button.tsx";
import { toastError } from "../../../ui/toast.tsx";
import { type Draft, type Kind, useDraft } from "../drafts.ts";
import { keeperOf } from "../words.ts";
import { Away } from "./away.tsx";
import styles from "./composer.module.css";
import { HeldUp } from "./held-up.tsx";
import { QuickReplyBar } from "./quick-replies.tsx";

const BODY_MAX = 4_000;
const WARN_FROM = 3_600;

interface Props {
  conversation: Conversation;
  kind: Kind;
  onKind: (kind: Kind) => void;
}

export function Composer({ conversation, kind, onKind }: Props) {
  const { id, assignee, status } = conversation;
  const keeper = keeperOf(conversation);
  const me = useMe();
  const engine = useEngine();
  const { draft, write: setText } = useDraft(id, kind);
  const { text } = draft;
  const box = useRef<HTMLTextAreaElement>(null);
  const [isHeld, setHeld] = useState(isTypingHeld);
  const invitation =
    isHeld && HAS_KEYBOARD.matches ? `Click here to answer ${nameOf(conversation)}` : "Write an answer";
  const note = useNote(id, onKind);
  const busy = kind === "note" && note.busy;
  const empty = text.trim() === "";
  const left = BODY_MAX - text.trim().length;
  const tooLong = left < 0;

  const send = () => {
    if (empty || tooLong || busy) return;
    if (kind === "note") note.save(draft);
    else {
      engine.write(id, text.trim());
      setText("");
    }
    box.current?.focus();
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.key === "Escape") box.current?.blur();
    if (event.key !== "Enter") return;
    // Where one writes on the screen, Enter begins a line.
    if (!(event.ctrlKey || event.metaKey) && (event.shiftKey || !HAS_KEYBOARD.matches)) return;
    event.preventDefault();
    send();
  };
  const write = (next: string) => {
    setText(next);
    if (kind === "reply" && next) engine.dispatch({ type: "typed", conversationId: id });
  };
  const switchTo = (next: Kind) => {
    onKind(next);
    box.current?.focus();
  };
  useAnswerField(id, (typed) => {
    if (typed) write(text + typed);
    box.current?.focus();
    box.current?.setSelectionRange(BODY_MAX, BODY_MAX);
  });

  return (
    <footer className={styles.composer} data-kind={kind}>
      <HeldUp conversation={conversation} />
      {kind === "reply" && text === "" && (
        <QuickReplyBar
          onPick={(body) => {
            write(body);
            box.current?.focus();
          }}
        />
      )}
      {kind === "reply" && status !== "closed" && <Away conversation={conversation} text={text} />}
      {kind === "reply" && status === "closed" && (
        <p className={styles.hint}>
          {conversation.blocked
            ? "This chat is blocked and rings nobody. An answer unblocks it."
            : "This chat is closed. An answer opens it again."}
        </p>
      )}
      {kind === "reply" && status !== "closed" && keeper && assignee?.id !== me.id && (
        <p className={styles.hint}>
          <bdi>{keeper}</bdi> has this chat.
        </p>
      )}
      <div className={styles.box}>
        <div className={styles.text} data-text={text}>
          <textarea
            ref={box}
            id="composer"
            rows={1}
            dir="auto"
            aria-label={kind === "reply" ? "Answer" : "Internal note"}
            placeholder={kind === "reply" ? invitation : "Only you and your colleagues see this"}
            value={text}
            onChange={(event) => write(event.target.value)}
            onKeyDown={onKey}
            onFocus={() => setHeld(false)}
          />
        </div>
        <div className={styles.tools}>
          <div className={styles.kinds} role="group" aria-label="Kind">
            <button type="button" aria-pressed={kind === "reply"} onClick={() => switchTo("reply")}>
              Answer
            </button>
            <button type="button" aria-pressed={kind === "note"} onClick={() => switchTo("note")}>
              Note
            </button>
          </div>
          {text.length > WARN_FROM && (
            <span className={styles.count} data-over={tooLong ? "" : undefined}>
              {tooLong ? `${-left} too many` : `${left} left`}
            </span>
          )}
          <kbd className={styles.keys}>Enter</kbd>
          <Button look="primary" icon="send" busy={busy} disabled={empty || tooLong} onClick={send}>
            {kind === "reply" ? "Send" : "Save note"}
          </Button>
        </div>
      </div>
    </footer>
  );
}

/** Notes are saved at once; one that was not saved stays where it was written. What is written next is for the customer. */
function useNote(conversationId: string, onKind: Props["onKind"]) {
  const queries = useQueryClient();
  const { done } = useDraft(conversationId, "note");
  const answer = useDraft(conversationId, "reply").draft;
  const answerBefore = useRef(answer);
  const { mutate, isPending } = useMutation({
    mutationFn: ({ id, text }: Draft) =>
      api.POST("/api/v1/conversations/{id}/notes", {
        params: { path: { id: conversationId } },
        body: { client_note_id: id, body: text.trim() },
      }),
    onSuccess: (_, draft) => {
      done(draft);
      void queries.invalidateQueries({ queryKey: ["timeline", conversationId] });
    },
    onError: (error) => {
      toastError("The note was not saved, and is kept under Note", error);
      // Not in the middle of an answer.
      if (answer === answerBefore.current) onKind("note");
    },
  });
  const save = (note: Draft) => {
    answerBefore.current = answer;
    mutate(note);
    onKind("reply");
  };
  return { save, busy: isPending };
}
