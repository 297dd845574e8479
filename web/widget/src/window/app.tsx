/** The widget's root component. Shows the pre-chat form until a conversation starts. */
import { useLayoutEffect, useRef } from "preact/hooks";
import { Conversation } from "./conversation.tsx";
import { Form } from "./form.tsx";
import { Header, TITLE_ID } from "./header.tsx";
import type { View } from "./view.ts";
import { isFullScreen, trackViewport } from "./viewport.ts";

export function App(view: View) {
  const { state, options, act } = view;
  const panel = useRef<HTMLDivElement>(null);
  const begun = !!state.identity?.conversationId || state.outbox.length > 0;
  const full = isFullScreen();

  useLayoutEffect(() => trackViewport(panel.current as HTMLDivElement), []);
  useLayoutEffect(() => {
    // Don't open the keyboard over a reply the visitor came to read.
    const isReading = options.page && full && state.identity?.conversationId;
    const field = panel.current?.querySelector(".box textarea") as HTMLTextAreaElement;
    field.selectionStart = field.value.length;
    if (view.takesFocus && !isReading) field.focus();
  }, [begun]);

  const pressed = (event: KeyboardEvent) => {
    if (options.page) return;
    if (event.key === "Escape") {
      // Otherwise Escape would also close the host page's dialog.
      event.preventDefault();
      act.close();
    }
    if (event.key === "Tab" && full) keepInside(event, panel.current);
  };
  return (
    <div
      ref={panel}
      class={options.page ? "panel page" : "panel"}
      role="dialog"
      aria-modal={full}
      aria-labelledby={TITLE_ID}
      onKeyDown={pressed}
    >
      <Header {...view} />
      {begun ? <Conversation {...view} /> : <Form {...view} />}
    </div>
  );
}

const FOCUSABLE = "a, button, input, textarea, [tabindex]";

/** On phones the widget covers the page, so Tab must stay inside it. */
function keepInside(event: KeyboardEvent, panel: HTMLElement | null): void {
  const all = panel?.querySelectorAll<HTMLElement>(FOCUSABLE);
  const first = all?.[0];
  const last = all?.[all.length - 1];
  const active = (panel?.getRootNode() as ShadowRoot | undefined)?.activeElement;
  if (active === (event.shiftKey ? first : last)) {
    event.preventDefault();
    (event.shiftKey ? last : first)?.focus();
  }
}
