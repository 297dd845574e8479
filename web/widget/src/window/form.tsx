/** Collects the first message and, if the business requires them up front, contact details. */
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
  // Never collect a number without the consent text. If that hasn't loaded, ask after the message.
  const mayAsk = !info?.text_terms || later;
  // Older servers omit `contact_first` and can't accept a number later. Assume an unreachable server is one.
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
