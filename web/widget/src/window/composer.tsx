/** Where the visitor writes. */
import type { RefObject } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { fill } from "./format.ts";
import { Icon } from "./icons.tsx";
import { Emergency } from "./notices.tsx";
import { excess, type View } from "./view.ts";

const HEIGHT_MAX_PX = 140;

/** Gives a field the height of its text. */
export function grow(field: HTMLTextAreaElement): void {
  field.style.height = "auto";
  field.style.height = `${Math.min(HEIGHT_MAX_PX, field.scrollHeight)}px`;
}

export function Composer({
  state,
  words,
  draft,
  act,
  field,
}: View & { field: RefObject<HTMLTextAreaElement | null> }) {
  const [text, setText] = useState(draft);
  const [urgent, setUrgent] = useState(false);
  const over = excess(text);
  const blank = !text.trim();

  useLayoutEffect(() => {
    if (field.current) grow(field.current);
  }, [text]);

  const change = (value: string) => {
    setText(value);
    act.typed(value);
  };
  const send = (event: Event) => {
    event.preventDefault();
    field.current?.focus();
    if (blank || over) return;
    act.send(text.trim(), urgent);
    setText("");
    setUrgent(false);
  };
  const pressed = (event: KeyboardEvent) => {
    // On a touch keyboard, Enter begins a new line.
    const newLine = event.shiftKey || matchMedia("(pointer: coarse)").matches;
    if (event.key === "Enter" && !newLine) send(event);
  };
  return (
    <form class="composer" onSubmit={send}>
      <div class="field">
        <textarea
          ref={field}
          rows={1}
          value={text}
          dir={text ? "auto" : undefined}
          aria-label={words.message}
          aria-describedby="over"
          aria-invalid={over > 0}
          placeholder={words.write}
          onInput={(event) => change(event.currentTarget.value)}
          onKeyDown={pressed}
        />
        {state.info?.urgent_allowed && (
          <button
            type="button"
            class="flag"
            aria-label={words.urgent}
            aria-pressed={urgent}
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => setUrgent(!urgent)}
          >
            <Icon name="alert" />
          </button>
        )}
      </div>
      <button type="submit" class="send" aria-label={words.send} aria-disabled={blank || over > 0}>
        <Icon name="send" />
      </button>
      <span class="problem" id="over" role="status">
        {over > 0
          ? fill(words.tooLong, `${over}`)
          : urgent && (
              <>
                {words.urgent}. {words.urgentHint} <Emergency {...{ info: state.info, words }} />
              </>
            )}
      </span>
    </form>
  );
}
