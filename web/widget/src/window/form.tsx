/** Asks what it is about and, where the company wants that first, who writes and how to reach them. */
import { useLayoutEffect, useState } from "preact/hooks";
import { grow } from "./composer.tsx";
import { useFields } from "./fields.tsx";
import { Emergency, Notices } from "./notices.tsx";
import type { View } from "./view.ts";
import { named } from "./visitor.ts";

export function Form(view: View) {
  const { state, words, draft, act } = view;
  const { info } = state;
  const [urgent, setUrgent] = useState(false);
  // Servers of earlier releases do not say, and take no number later; one that is out of reach may be such a one.
  const contactFirst = info ? info.contact_first !== false : state.unreachable;
  const { form, field, problem, contact, otherWay, known } = useFields(view, true, (given, body) =>
    act.send(body, urgent, contactFirst ? given : named(known)),
  );

  useLayoutEffect(() => {
    grow(form.ref.current?.querySelector("textarea") as HTMLTextAreaElement);
  }, [draft, info]);

  return (
    <form {...form} class="stranger">
      <div class="scroll">
        <div class="hello">
          <h3>{words.hello}</h3>
          <p dir="auto">{info?.greeting ?? words.intro}</p>
        </div>
        <Notices {...view} />
        <label for="body">{words.message}</label>
        <textarea {...field("body")} rows={info && !contactFirst ? 5 : 2} defaultValue={draft} />
        {problem("body")}
        {contactFirst && contact}
        {contactFirst && otherWay}
        {info?.urgent_allowed && (
          <label class="urgent">
            <input type="checkbox" name="urgent" checked={urgent} onChange={() => setUrgent(!urgent)} />
            <span>
              {words.urgent}
              <small>{words.urgentHint}</small>
            </span>
          </label>
        )}
        {urgent && <Emergency {...{ info, words }} />}
      </div>
      <div class="foot">
        <button type="submit" class="primary">
          {words.start}
        </button>
      </div>
    </form>
  );
}
