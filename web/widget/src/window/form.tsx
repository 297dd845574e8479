/** Asks what it is about and, where the company wants that first, who writes and how to reach them. */
import { useLayoutEffect, useState } from "preact/hooks";
import { Box, grow, onEnter } from "./box.tsx";
import { useFields } from "./fields.tsx";
import { Hello } from "./hello.tsx";
import { Notices } from "./notices.tsx";
import type { View } from "./view.ts";
import { named } from "./visitor.ts";

export function Form(view: View) {
  const { state, words, draft, act, files, later } = view;
  const { info } = state;
  const [urgent, setUrgent] = useState(false);
  // No number is taken without the sentence that belongs under it. It is then asked for after the message.
  const mayAsk = !info?.text_terms || later;
  // Servers of earlier releases do not say, and take no number later; one that is out of reach may be such a one.
  const contactFirst = info ? mayAsk && info.contact_first !== false : state.unreachable;
  const { form, field, problem, contact, otherWay, known } = useFields(view, true, (given, body) => {
    if (!files?.part?.defer()) act.send(body, urgent, contactFirst ? given : named(known));
  });

  useLayoutEffect(() => {
    grow(form.ref.current?.querySelector("textarea") as HTMLTextAreaElement);
  }, [draft, info]);

  return (
    <form {...form} class="stranger">
      <div class={info || contactFirst ? "scroll" : "scroll early"}>
        <Hello {...view} />
        <Notices {...view} />
        {contactFirst && contact()}
        {contactFirst && otherWay}
      </div>
      {problem("body")}
      <Box {...{ ...view, urgent, setUrgent }}>
        <textarea
          {...field("body")}
          rows={1}
          aria-label={words.message}
          placeholder={files?.part?.hint() ?? words.write}
          defaultValue={draft}
          onKeyDown={onEnter(form.onSubmit)}
        />
      </Box>
    </form>
  );
}
