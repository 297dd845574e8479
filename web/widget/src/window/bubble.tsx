/** Renders a pending or stored message. */
import { useLayoutEffect, useRef } from "preact/hooks";
import { clock } from "./format.ts";
import type { Item } from "./items.ts";
import type { View } from "./view.ts";

interface Props extends View {
  item: Item;
  /** Whether this is the visitor's latest message, the only one that shows a delivery status. */
  newest: boolean;
  agent: string;
  focusComposer: () => void;
}

export function Bubble({ item, newest, words, options, act, files, later, agent, focusComposer }: Props) {
  const { author, body, at, phase, seen } = item;
  const troubled = useRef(false);
  const pressed = useRef(false);
  /** If screen readers announced a failure, announce the recovery too. */
  const told = useRef(false);
  const failed = phase === "unsent" || phase === "refused";
  if (failed) troubled.current = told.current = true;
  if (phase === "stored") troubled.current = false;

  // Retry disappears once the message is stored, so keep focus from falling back to the host page.
  useLayoutEffect(() => {
    if (phase !== "stored" || !pressed.current) return;
    pressed.current = false;
    focusComposer();
  }, [phase]);

  const retry = () => {
    pressed.current = true;
    if (failed) act.retry(item.key);
  };
  const state = phase === "stored" ? (seen ? words.seen : words.sent) : failed ? undefined : words.sending;
  return (
    <div class={`item ${author}${failed ? " failed" : ""}`}>
      {author === "auto" ? (
        <p class="meta">{words.automatic}</p>
      ) : (
        <span class="hidden">{author === "visitor" ? words.you : agent}: </span>
      )}
      {(body || !item.files) && (
        <p class="bubble" dir="auto">
          {body ? (
            (later?.linked(body, author === "visitor") ?? body)
          ) : (
            <i>{author === "visitor" ? words.byText : words.textOnly}</i>
          )}
        </p>
      )}
      {item.files &&
        (files?.part?.show(item.files, at, author === "agent" && agent) ?? (
          <p class="bubble">
            <i>
              {item.files[0]?.kind === "voice" ? words.voice : words.attach} ·{" "}
              {files?.stuck ? words.offline : words.connecting}
            </i>
          </p>
        ))}
      {troubled.current && (
        <p class="meta trouble row">
          {phase === "refused" ? words.refused : words.failed}
          <button type="button" class="link" aria-disabled={!failed} onClick={retry}>
            {failed ? words.retry : words.sending}
          </button>
        </p>
      )}
      {!troubled.current && (item.last || newest) && (
        <p class="meta">
          <time dateTime={at.toISOString()}>{clock(at, options.locale)}</time>
          {author === "visitor" && newest && <span aria-hidden={!told.current}> · {state}</span>}
        </p>
      )}
    </div>
  );
}
