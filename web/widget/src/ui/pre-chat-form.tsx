/** Collects the first message and an optional name, or full contact details if the business requires them. */
import { useLayoutEffect, useRef } from "preact/hooks";
import { Greeting } from "./greeting.tsx";
import { autoResize, MessageBox, onEnter } from "./message-box.tsx";
import { StatusNotices } from "./status-notices.tsx";
import { useContactFields } from "./use-contact-fields.tsx";
import type { ViewProps } from "./view-props.ts";
import { pickContactFields } from "./visitor-change.ts";

export function PreChatForm(view: ViewProps) {
  const { state, strings, draft, urgent, typed, act, files } = view;
  const { info } = state;
  // Without a connection, the prompt that follows the first message wouldn't appear.
  const asksFirst = info ? info.contact_first : state.unreachable;
  // A number or address that was typed while offline goes with the message, so it stays on screen.
  const hasTypedContact = useRef(false);
  hasTypedContact.current ||= !!(typed.phone || typed.email);
  const contactFirst = asksFirst || hasTypedContact.current;
  const { form, field, problem, nameInput, contact, switchChannel, known } = useContactFields(
    view,
    contactFirst,
    (details, body) => {
      const visitor = contactFirst ? details : pickContactFields({ ...known, ...details });
      if (!files?.part?.defer()) {
        act.send(body, urgent, visitor);
      }
    },
  );

  useLayoutEffect(() => {
    autoResize(form.ref.current?.querySelector("textarea") as HTMLTextAreaElement);
  }, [draft, info]);

  return (
    <form {...form} class={contactFirst ? "stranger has-contact" : "stranger"}>
      <div class={info || contactFirst ? "scroll" : "scroll early"}>
        <Greeting {...view} />
        <StatusNotices {...view} />
        {contactFirst ? contact() : info && nameInput(strings.optionalName)}
        {contactFirst && switchChannel}
      </div>
      {problem("body")}
      <MessageBox {...view}>
        <textarea
          {...field("body")}
          rows={1}
          aria-label={strings.message}
          placeholder={files?.part?.hint() ?? strings.write}
          defaultValue={draft}
          onKeyDown={onEnter(form.onSubmit)}
        />
      </MessageBox>
    </form>
  );
}
