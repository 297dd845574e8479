/** The widget's root component. Shows the pre-chat form until a conversation starts. */
import { useLayoutEffect, useRef } from "preact/hooks";
import { Conversation } from "./conversation.tsx";
import { Header, TITLE_ID } from "./header.tsx";
import { PreChatForm } from "./pre-chat-form.tsx";
import type { ViewProps } from "./view-props.ts";
import { isFullScreen, trackViewport } from "./viewport.ts";

export function App(view: ViewProps) {
  const { state, options, act } = view;
  const panel = useRef<HTMLDivElement>(null);
  const hasStarted = !!state.identity?.conversationId || state.outbox.length > 0;
  const fullScreen = isFullScreen();

  useLayoutEffect(() => trackViewport(panel.current as HTMLDivElement), []);
  useLayoutEffect(() => {
    // Don't open the keyboard over a reply the visitor came to read.
    const isReading = options.page && fullScreen && state.identity?.conversationId;
    const field = panel.current?.querySelector(".box textarea") as HTMLTextAreaElement;
    field.selectionStart = field.value.length;
    if (view.takesFocus && !isReading) {
      field.focus();
    }
  }, [hasStarted]);

  const handleKeyDown = (event: KeyboardEvent) => {
    if (options.page) {
      return;
    }
    if (event.key === "Escape") {
      // Otherwise Escape would also close the host page's dialog.
      event.preventDefault();
      act.close();
    }
    if (event.key === "Tab" && fullScreen) {
      trapFocus(event, panel.current);
    }
  };
  return (
    <div
      ref={panel}
      class={options.page ? "panel page" : "panel"}
      role="dialog"
      aria-modal={fullScreen}
      aria-labelledby={TITLE_ID}
      onKeyDown={handleKeyDown}
    >
      <Header {...view} />
      {hasStarted ? <Conversation {...view} /> : <PreChatForm {...view} />}
    </div>
  );
}

const FOCUSABLE = "a, button, input, textarea, [tabindex]";

/** On phones the widget covers the page, so Tab must stay inside it. */
function trapFocus(event: KeyboardEvent, panel: HTMLElement | null): void {
  const focusable = panel?.querySelectorAll<HTMLElement>(FOCUSABLE);
  const first = focusable?.[0];
  const last = focusable?.[focusable.length - 1];
  const active = (panel?.getRootNode() as ShadowRoot | undefined)?.activeElement;
  if (active === (event.shiftKey ? first : last)) {
    event.preventDefault();
    (event.shiftKey ? last : first)?.focus();
  }
}
