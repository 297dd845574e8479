/** The message form for an ongoing conversation. */
import type { RefObject } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { interpolate } from "./format.ts";
import { autoResize, MessageBox, onEnter } from "./message-box.tsx";
import { charsOverLimit, type ViewProps } from "./view-props.ts";

export function Composer(view: ViewProps & { field: RefObject<HTMLTextAreaElement | null> }) {
  const { strings, draft, urgent, act, field, files } = view;
  const hint = files?.part?.hint();
  const [text, setText] = useState(draft);
  const excessChars = charsOverLimit(text);
  const idle = !(text.trim() || hint) || excessChars > 0;

  useLayoutEffect(() => {
    if (field.current) {
      autoResize(field.current);
    }
  }, [text]);

  const change = (value: string) => {
    setText(value);
    act.typed(value);
  };
  const send = (event: Event) => {
    event.preventDefault();
    field.current?.focus();
    if (idle || files?.part?.defer()) {
      return;
    }
    act.send(text.trim(), urgent);
    setText("");
  };
  return (
    <form class="composer" onSubmit={send}>
      <span class="problem" id="over" role="status">
        {excessChars > 0 && interpolate(strings.tooLong, `${excessChars}`)}
      </span>
      <MessageBox {...view} idle={idle}>
        <textarea
          ref={field}
          rows={1}
          value={text}
          dir={text ? "auto" : undefined}
          aria-label={strings.message}
          aria-describedby="over"
          aria-invalid={excessChars > 0}
          placeholder={hint ?? strings.write}
          onInput={(event) => change(event.currentTarget.value)}
          onKeyDown={onEnter(send)}
        />
      </MessageBox>
    </form>
  );
}
