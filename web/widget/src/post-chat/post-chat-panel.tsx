/** Shows the rating prompt and transcript form below the messages, and scrolls them into view. */
import type { PostChatHost, PostChatProps } from "./contract.ts";
import { renderRating } from "./rating.tsx";
import type { PostChatSession } from "./session.ts";
import { STRINGS } from "./strings.ts";
import { renderTranscriptForm } from "./transcript.tsx";

/** Within this distance, the list counts as scrolled to the bottom. */
const NEAR_END_PX = 48;

export function PostChatPanel(
  { root, useLayoutEffect, useRef }: PostChatHost,
  props: PostChatProps,
  session: PostChatSession,
) {
  const { presence, paused } = props.state;
  const closed = !!presence?.closed;
  const box = useRef<HTMLDivElement>(null);
  const { offers, isEmailFormOpen } = session;
  const find = (selector: string) => box.current?.querySelector<HTMLElement>(selector);

  useLayoutEffect(() => (paused ? undefined : session.loadOffers()), [session, closed, paused]);
  // Don't scroll if the visitor has scrolled up or is entering contact details.
  useLayoutEffect(() => {
    const container = box.current as HTMLDivElement;
    const scroller = container.parentElement as HTMLElement;
    const below = scroller.scrollHeight - scroller.scrollTop - scroller.clientHeight;
    const hasContactPrompt = root.querySelector(offers.asks ? ".question input:focus" : ".question");
    if (container.offsetHeight && !hasContactPrompt && below < container.offsetHeight + NEAR_END_PX) {
      scroller.scrollTop = scroller.scrollHeight;
    }
  }, [
    offers.asks,
    offers.rating,
    offers.transcript,
    isEmailFormOpen,
    session.ratingError,
    session.emailError,
  ]);

  // A submitted form is removed, so keep focus from falling back to the host page.
  const focusedForm = root.activeElement?.closest(".after form");
  useLayoutEffect(() => {
    if (!focusedForm || focusedForm.isConnected) {
      return;
    }
    const trigger = find(focusedForm.id === "mail" ? "[aria-expanded]" : "[aria-pressed=true]");
    (trigger ?? root.querySelector<HTMLElement>(".composer textarea"))?.focus();
  });
  useLayoutEffect(() => {
    if (isEmailFormOpen && find("[aria-expanded]:focus")) {
      find("#address")?.focus();
    }
  }, [isEmailFormOpen]);

  return (
    <div class="after" ref={box}>
      <p class="hidden" aria-live="polite">
        {offers.asks && !offers.rating && STRINGS[props.options.locale].question}
      </p>
      {offers.asks && renderRating(props, session)}
      {offers.transcript && renderTranscriptForm(props, session)}
    </div>
  );
}
