/** The message form for an ongoing conversation. */
import type { RefObject } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { Box, grow, onEnter } from "./box.tsx";
import { fill } from "./format.ts";
import { excess, type View } from "./view.ts";

export function Composer(view: View & { field: RefObject<HTMLTextAreaElement | null> }) {
  const { words, draft, act, field, files } = view;
  const hint = files?.part?.hint();
  const [text, setText] = useState(draft);
  const [urgent, setUrgent] = useState(false);
  const over = excess(text);
  const idle = !(text.trim() || hint) || over > 0;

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
    if (idle || files?.part?.defer()) return;
    act.send(text.trim(), urgent);
    setText("");
    setUrgent(false);
  };
  return (
    <form class="composer" onSubmit={send}>
      <span class="problem" id="over" role="status">
        {over > 0 && fill(words.tooLong, `${over}`)}
      </span>
      <Box {...{ ...view, urgent, setUrgent, idle }}>
        <textarea
          ref={field}
          rows={1}
          value={text}
          dir={text ? "auto" : undefined}
          aria-label={words.message}
          aria-describedby="over"
          aria-invalid={over > 0}
          placeholder={hint ?? words.write}
          onInput={(event) => change(event.currentTarget.value)}
          onKeyDown={onEnter(send)}
        />
      </Box>
    </form>
  );
}
