/** The input for replies and internal notes. Drafts are saved until they're sent. */

import { useMutation, useQueryClient } from "@tanstack/react-query";
import { type KeyboardEvent, lazy, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { api } from "../../../api/client.ts";
import type { Conversation } from "../../../api/types.ts";
import { useIsOffline } from "../../../app/network.ts";
import { useMe } from "../../../app/session.ts";
import { HAS_KEYBOARD, isTypingHeld, useAnswerField } from "../../../app/shortcuts.ts";
import { firstName, nameOf } from "../../../conversations/name.ts";
import { useEngine } from "../../../live/provider.tsx";
import { Button } from "../../../ui/button.tsx";
import { Late, part } from "../../../ui/part.tsx";
import { toastError, toastMissing } from "../../../ui/toast.tsx";
import { useActions } from "../actions.ts";
import { type Draft, type Kind, useDraft } from "../drafts.ts";
import { Intake } from "../files/intake.tsx";
import { Tray } from "../files/tray.tsx";
import { useChosen } from "../files/use-chosen.ts";
import { CHANNEL_NAMES, keeperOf, nextWay, notReached } from "../words.ts";
import { Away } from "./away.tsx";
import styles from "./composer.module.css";
import { HeldUp } from "./held-up.tsx";
import { QuickReplyList, QuickReplyRow } from "./quick-replies.tsx";
import { SaveNumber } from "./save-number.tsx";
import { Tools } from "./tools.tsx";
import { useQuickReplies } from "./use-quick-replies.ts";

const Recorder = lazy(part(() => import("../files/recorder.tsx")));

const BODY_MAX = 4_000;
const WARN_FROM = 3_600;

interface Props {
  conversation: Conversation;
  kind: Kind;
  onKind: (kind: Kind) => void;
}

export function Composer({ conversation, kind, onKind }: Props) {
  const { id } = conversation;
  const engine = useEngine();
  const { draft, write: setText } = useDraft(id, kind);
  const { text } = draft;
  const box = useRef<HTMLTextAreaElement>(null);
  const [isHeld, setHeld] = useState(isTypingHeld);
  const isReply = kind === "reply";
  const note = useNote(id, onKind);
  const chosen = useChosen(id, isReply);
  const picker = useRef<HTMLInputElement>(null);
  const [isRecording, setRecording] = useState(false);
  const hasFiles = isReply && chosen.forAnswer.length > 0;
  const isOffline = useIsOffline();
  const acceptOffer = useAcceptOffer(conversation);
  const left = BODY_MAX - text.trim().length;

  const write = (next: string) => {
    setText(next);
    box.current?.focus();
    if (!isReply || !next || next.startsWith("/")) return;
    engine.dispatch({ type: "typed", conversationId: id });
    acceptOffer();
  };
  const replies = useQuickReplies(conversation, isReply ? text : null, write);
  const canSend =
    left >= 0 &&
    !replies.isSearching &&
    !isRecording &&
    (isReply ? chosen.isReady : !note.busy && !isOffline);
  const send = () => {
    box.current?.focus();
    if (!canSend || (text.trim() === "" && !hasFiles)) return;
    if (!isReply) {
      // Set attachments aside so an extra Enter doesn't send them to the customer.
      chosen.setAside();
      return note.save(draft);
    }
    const files = chosen.take();
    engine.write({
      conversationId: id,
      body: text.trim(),
      to: nameOf(conversation),
      claim: !keeperOf(conversation),
      wasClosed: conversation.status === "closed",
      ...(files.length > 0 && { files }),
    });
    setText("");
  };
  const onKey = (event: KeyboardEvent) => {
    if (replies.takesKey(event)) return event.preventDefault();
    if (event.key === "Escape") box.current?.blur();
    if (event.key !== "Enter") return;
    // On touch keyboards, Enter inserts a newline.
    if (!(event.ctrlKey || event.metaKey) && (event.shiftKey || !HAS_KEYBOARD.matches)) return;
    event.preventDefault();
    send();
  };
  useAnswerField(id, (typed) => {
    if (typed) write(text + typed);
    box.current?.focus();
    box.current?.setSelectionRange(BODY_MAX, BODY_MAX);
  });
  const openReplies = () => {
    onKind("reply");
    replies.open();
  };
  const endRecording = () => {
    flushSync(() => setRecording(false));
    box.current?.focus();
  };
  const prompt = hasFiles ? "Add a message (optional)" : invitation(conversation, isHeld);

  return (
    <footer className={styles.composer} data-kind={kind}>
      <HeldUp conversation={conversation} />
      {!conversation.phone_uri && <SaveNumber conversation={conversation} />}
      {isReply && <Away conversation={conversation} text={text} />}
      {isReply && text === "" && chosen.all.length === 0 && !isRecording && !notReached(conversation) && (
        <QuickReplyRow replies={replies} />
      )}
      <Intake picker={picker} onFiles={chosen.choose} />
      <Tray chosen={chosen} isReply={isReply} />
      {isRecording && (
        <Late
          onMissing={() => {
            setRecording(false);
            toastMissing();
          }}
        >
          <Recorder chosen={chosen} onEnd={endRecording} />
        </Late>
      )}
      <div className={styles.box}>
        <QuickReplyList replies={replies} />
        <div className={styles.text} data-text={text}>
          <textarea
            ref={box}
            id="composer"
            rows={1}
            dir="auto"
            aria-label={isReply ? "Reply" : "Internal note"}
            placeholder={isReply ? prompt : "Note (only your team sees this)"}
            value={text}
            {...replies.field}
            onChange={(event) => write(event.target.value)}
            onKeyDown={onKey}
            onFocus={() => setHeld(false)}
          />
        </div>
        <Tools
          kind={kind}
          onKind={onKind}
          onQuickReplies={openReplies}
          onPhoto={() => picker.current?.click()}
          onVoice={() => setRecording(chosen.makeRoom())}
        />
        {text.length > WARN_FROM && (
          <small className={styles.count} data-over={left < 0 ? "" : undefined}>
            {left < 0 ? `${-left} over the limit` : `${left} left`}
          </small>
        )}
        <Button
          look="primary"
          icon={isReply ? "send" : "check"}
          className={styles.send}
          disabled={!canSend}
          onClick={send}
        >
          <span>{isReply ? "Send" : "Save note"}</span>
        </Button>
      </div>
    </footer>
  );
}

function invitation(conversation: Conversation, isHeld: boolean): string {
  if (isHeld && HAS_KEYBOARD.matches) return `Click to reply to ${nameOf(conversation)}`;
  const way = (conversation.visitor_left_at || conversation.reach.next?.text_only) && nextWay(conversation);
  const name = firstName(conversation.name);
  return ["Reply", name && `to ${name}`, way && `by ${CHANNEL_NAMES[way]}`].filter(Boolean).join(" ");
}

/** Claims a chat offered to the current user, once per offer. */
function useAcceptOffer(conversation: Conversation): () => void {
  const { offer } = conversation;
  const me = useMe();
  const { claim } = useActions();
  const accepted = useRef("");
  return () => {
    if (offer?.to.id !== me.id || accepted.current === offer.until) return;
    accepted.current = offer.until;
    claim(conversation);
  };
}

/** Saves a note immediately and switches back to reply mode. The draft is kept if saving fails. */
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
      toastError("Couldn't save the note. Your draft is still here.", error);
      // Don't switch back if the user has started a reply.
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
