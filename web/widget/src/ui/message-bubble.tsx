/** Renders a pending or stored message. */

import { useLayoutEffect, useRef } from "preact/hooks";
import { REMOVED_BODY } from "../chat/timeline.ts";
import { formatTime } from "./format.ts";
import { isolateNumbers, linkify } from "./linkify.tsx";
import type { MessageItem } from "./message-items.ts";
import type { ViewProps } from "./view-props.ts";

interface Props extends ViewProps {
  item: MessageItem;
  /** Whether this is the visitor's latest message, the only one that shows a delivery status. */
  newest: boolean;
  focusComposer: () => void;
}

export function MessageBubble({ item, newest, state, strings, options, act, files, focusComposer }: Props) {
  const { author, body, at, phase, seen } = item;
  const agent = item.authorName ?? state.info?.business_name ?? strings.team;
  const showRetry = useRef(false);
  const retryClicked = useRef(false);
  /** If screen readers announced a failure, announce the recovery too. */
  const announceStatus = useRef(false);

  const failed = phase === "unsent" || phase === "refused";
  if (failed) {
    showRetry.current = announceStatus.current = true;
  }
  if (phase === "stored") {
    showRetry.current = false;
  }

  // Retry disappears once the message is stored, so keep focus from falling back to the host page.
  useLayoutEffect(() => {
    if (phase !== "stored" || !retryClicked.current) {
      return;
    }
    retryClicked.current = false;
    focusComposer();
  }, [phase]);

  const retry = () => {
    retryClicked.current = true;
    if (failed) {
      act.retry(item.key);
    }
  };

  const storedState = seen ? strings.seen : strings.sent;
  const pendingState = failed ? undefined : strings.sending;
  const status = phase === "stored" ? storedState : pendingState;
  const formatBody = author === "visitor" ? isolateNumbers : linkify;
  const withheld = author === "visitor" ? strings.byText : strings.textOnly;

  return (
    <div class={`item ${author}${failed ? " failed" : ""}`}>
      {author === "auto" ? (
        <p class="meta">{strings.automatic}</p>
      ) : (
        <span class="hidden">{author === "visitor" ? strings.you : agent}: </span>
      )}
      {(body || !item.files) && (
        <p class="bubble" dir="auto">
          {body && body !== REMOVED_BODY ? formatBody(body) : <i>{body ? strings.removed : withheld}</i>}
        </p>
      )}
      {item.files &&
        (files?.part?.show(item.files, at, author === "agent" && agent) ?? (
          <p class="bubble">
            <i>
              {item.files[0]?.kind === "voice" ? strings.voice : strings.attach} ·{" "}
              {files?.loadFailed ? strings.offline : strings.connecting}
            </i>
          </p>
        ))}
      {showRetry.current && (
        <p class="meta trouble row">
          {phase === "refused" ? strings.refused : strings.failed}
          <button type="button" class="link" aria-disabled={!failed} onClick={retry}>
            {failed ? strings.retry : strings.sending}
          </button>
        </p>
      )}
      {!showRetry.current && (item.last || newest) && (
        <p class="meta">
          {author === "agent" && (
            <span aria-hidden="true">
              <bdi>{agent}</bdi> ·{" "}
            </span>
          )}
          <time dateTime={at.toISOString()}>{formatTime(at, options.locale)}</time>
          {author === "visitor" && newest && <span aria-hidden={!announceStatus.current}> · {status}</span>}
        </p>
      )}
    </div>
  );
}
