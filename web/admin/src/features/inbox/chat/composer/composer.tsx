/** The input for replies and internal notes. Drafts are saved until they're sent. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { assigneeName, replyPlaceholder, undeliveredLabel } from "@deskbell/core/conversations/strings.ts";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { type KeyboardEvent, lazy, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { api } from "../../../../api/client.ts";
import { useIsOffline } from "../../../../app/offline-status.ts";
import { useMe } from "../../../../app/session.ts";
import { HAS_KEYBOARD, isTypingSuspended, useReplyField } from "../../../../app/shortcuts.ts";
import { useEngine } from "../../../../live/provider.tsx";
import { Button } from "../../../../ui/button.tsx";
import { LazyBoundary, lazyImport } from "../../../../ui/lazy-import.tsx";
import { toastChunkLoadError, toastError } from "../../../../ui/toast.tsx";
import { type Draft, type DraftKind, useDraft } from "../../drafts.ts";
import { AttachmentTray } from "../../files/attachment-tray.tsx";
import { FileInput } from "../../files/file-input.tsx";
import { useDraftAttachments } from "../../files/use-draft-attachments.ts";
import { useChatActions } from "../../use-chat-actions.ts";
import { SaveNumberPrompt } from "../banners/save-number-prompt.tsx";
import { StatusBanners } from "../banners/status-banners.tsx";
import styles from "./composer.module.css";
import { ComposerTools } from "./composer-tools.tsx";
import { DeclinedWarning } from "./declined-warning.tsx";
import { QuickReplyList, QuickReplyRow } from "./quick-replies.tsx";
import { ReachabilityWarning } from "./reachability-warning.tsx";
import { useQuickReplies } from "./use-quick-replies.ts";

const VoiceRecorder = lazy(lazyImport(() => import("../../files/voice-recorder.tsx")));

const MAX_LENGTH = 4_000;
const WARN_LENGTH = 3_600;

interface Props {
  conversation: Conversation;
  kind: DraftKind;
  onKind: (kind: DraftKind) => void;
  onConsent: () => void;
  onSaveNumber: () => void;
}

export function Composer({ conversation, kind, onKind, onConsent, onSaveNumber }: Props) {
  const { id } = conversation;
  const engine = useEngine();
  const { draft, write: setText } = useDraft(id, kind);
  const { text } = draft;
  const textarea = useRef<HTMLTextAreaElement>(null);
  const [isSuspended, setSuspended] = useState(isTypingSuspended);
  const isReply = kind === "reply";
  const note = useSaveNote(id);
  const attachments = useDraftAttachments(id, isReply);
  const picker = useRef<HTMLInputElement>(null);
  const [isRecording, setRecording] = useState(false);
  const hasFiles = isReply && attachments.forReply.length > 0;
  const isOffline = useIsOffline();
  const acceptOffer = useAcceptOffer(conversation);
  const remaining = MAX_LENGTH - text.trim().length;

  const write = (next: string) => {
    setText(next);
    textarea.current?.focus();

    if (!isReply || !next || next.startsWith("/")) {
      return;
    }
    engine.dispatch({ type: "typed", conversationId: id });
    acceptOffer();
  };

  const replies = useQuickReplies(conversation, isReply ? text : null, write);
  const canSend =
    remaining >= 0 &&
    !replies.isSearching &&
    !isRecording &&
    (isReply ? attachments.isReady : !note.isPending && !isOffline);

  const send = () => {
    textarea.current?.focus();
    if (!canSend || (text.trim() === "" && !hasFiles)) {
      return;
    }

    if (!isReply) {
      // Stay in note mode and set attachments aside, so nothing meant for the team reaches the customer.
      attachments.setAside();
      return note.mutate(draft);
    }

    const files = attachments.prepareToSend();
    engine.queueReply({
      conversationId: id,
      body: text.trim(),
      to: customerName(conversation),
      claim: !assigneeName(conversation),
      wasClosed: conversation.status === "closed",
      ...(files.length > 0 && { files }),
    });
    setText("");
  };

  const onKeyDown = (event: KeyboardEvent) => {
    if (replies.handleKey(event)) {
      return event.preventDefault();
    }
    if (event.key === "Escape") {
      textarea.current?.blur();
    }

    if (event.key !== "Enter") {
      return;
    }

    const hasSendModifier = event.ctrlKey || event.metaKey;
    // On touch keyboards, Enter inserts a newline.
    const insertsNewline = event.shiftKey || !HAS_KEYBOARD.matches;
    if (insertsNewline && !hasSendModifier) {
      return;
    }

    event.preventDefault();
    send();
  };

  useReplyField(id, (typed) => {
    if (typed) {
      write(text + typed);
    }
    textarea.current?.focus();
    textarea.current?.setSelectionRange(MAX_LENGTH, MAX_LENGTH);
  });

  const toggleReplies = () => {
    onKind("reply");
    replies.toggle();
  };
  const endRecording = () => {
    flushSync(() => setRecording(false));
    textarea.current?.focus();
  };

  const invitation =
    isSuspended && HAS_KEYBOARD.matches
      ? `Click to reply to ${customerName(conversation)}`
      : replyPlaceholder(conversation);
  const prompt = hasFiles ? "Add a message (optional)" : invitation;
  const isBlank = text === "" && attachments.all.length === 0 && !isRecording;

  return (
    <footer className={styles.composer} data-kind={kind}>
      <StatusBanners conversation={conversation} onConsent={onConsent} />
      {!conversation.phone_uri && <SaveNumberPrompt conversation={conversation} onReview={onSaveNumber} />}
      {isReply && <DeclinedWarning conversation={conversation} hasDraft={text !== ""} />}
      {isReply && <ReachabilityWarning conversation={conversation} text={text} onConsent={onConsent} />}
      {isReply && isBlank && !undeliveredLabel(conversation) && <QuickReplyRow replies={replies} />}
      <FileInput picker={picker} onFiles={attachments.addFiles} />
      <AttachmentTray attachments={attachments} isReply={isReply} />
      {isRecording && (
        <LazyBoundary
          onLoadError={() => {
            setRecording(false);
            toastChunkLoadError();
          }}
        >
          <VoiceRecorder attachments={attachments} onEnd={endRecording} />
        </LazyBoundary>
      )}
      <div className={styles.box}>
        <QuickReplyList replies={replies} />
        <div className={styles.text} data-text={text}>
          <textarea
            ref={textarea}
            id="composer"
            rows={1}
            dir="auto"
            aria-label={isReply ? "Reply" : "Internal note"}
            placeholder={isReply ? prompt : "Note (only your team sees this)"}
            value={text}
            {...replies.inputProps}
            onChange={(event) => write(event.target.value)}
            onKeyDown={onKeyDown}
            onFocus={() => setSuspended(false)}
          />
        </div>
        <ComposerTools
          kind={kind}
          onKind={onKind}
          onQuickReplies={toggleReplies}
          onPhoto={() => picker.current?.click()}
          onVoice={() => setRecording(attachments.checkCapacity())}
        />
        {text.length > WARN_LENGTH && (
          <small className={styles.count} data-over={remaining < 0 ? "" : undefined}>
            {remaining < 0 ? `${-remaining} over the limit` : `${remaining} left`}
          </small>
        )}
        <Button
          variant="primary"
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

/** Claims a chat offered to the current user, once per offer. */
function useAcceptOffer(conversation: Conversation): () => void {
  const { offer } = conversation;
  const me = useMe();
  const { claim } = useChatActions();
  const accepted = useRef("");
  return () => {
    if (offer?.to.id !== me.id || accepted.current === offer.until) {
      return;
    }
    accepted.current = offer.until;
    claim(conversation);
  };
}

/** Saves a note immediately. The draft is kept if saving fails. */
function useSaveNote(conversationId: string) {
  const queries = useQueryClient();
  const { removeSaved } = useDraft(conversationId, "note");
  return useMutation({
    mutationFn: ({ id, text }: Draft) =>
      api.POST("/api/v1/conversations/{id}/notes", {
        params: { path: { id: conversationId } },
        body: { client_note_id: id, body: text.trim() },
      }),
    onSuccess: (_, draft) => {
      removeSaved(draft);
      void queries.invalidateQueries({ queryKey: ["timeline", conversationId] });
    },
    onError: (error) => toastError("Couldn't save the note. Your draft is still here.", error),
  });
}
