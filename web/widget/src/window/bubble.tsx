/** One message, from the moment it is written. */
import { useLayoutEffect, useRef } from "preact/hooks";
import { clock } from "./format.ts";
import type { Item } from "./items.ts";
import type { View } from "./view.ts";

interface Props extends View {
  item: Item;
  /** The last of the visitor's own; it alone says how far it got. */
  newest: boolean;
  agent: string;
  focusComposer: () => void;
}

export function Bubble({ item, newest, words, options, act, files, later, agent, focusComposer }: Props) {
  const { author, body, at, phase, seen } = item;
  const troubled = useRef(false);
  const pressed = useRef(false);
  /** Who heard that it was not sent is to hear that it was. */
  const told = useRef(false);
  const failed = phase === "unsent" || phase === "refused";
  if (failed) troubled.current = told.current = true;
  if (phase === "stored") troubled.current = false;

  // The button that was pressed goes away once the message is stored; the focus must not fall to the page.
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
