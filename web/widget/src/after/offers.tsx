/** Shows the rating prompt and transcript form below the messages, and scrolls them into view. */
import type { LaterHost, Scene } from "../later/contract.ts";
import { rating } from "./rating.tsx";
import { transcript } from "./transcript.tsx";
import type { Visit } from "./visit.ts";
import { WORDS } from "./words.ts";

/** Within this distance, the list counts as scrolled to the bottom. */
const NEAR_END_PX = 48;

export function Offers({ root, useLayoutEffect, useRef }: LaterHost, scene: Scene, visit: Visit) {
  const { presence, outbox, paused } = scene.state;
  const closed = !!presence?.closed;
  const box = useRef<HTMLDivElement>(null);
  if (!closed || outbox.length > 0) visit.endQuestion();
  const { offers, wantsMail } = visit;
  const part = (selector: string) => box.current?.querySelector<HTMLElement>(selector);

  useLayoutEffect(() => (paused ? undefined : visit.look()), [visit, closed, paused]);
  // Don't scroll if the visitor has scrolled up or is entering contact details.
  useLayoutEffect(() => {
    const own = box.current as HTMLDivElement;
    const scroller = own.parentElement as HTMLElement;
    const below = scroller.scrollHeight - scroller.scrollTop - scroller.clientHeight;
    const isAsked = root.querySelector(offers.asks ? ".question input:focus" : ".question");
    if (own.offsetHeight && !isAsked && below < own.offsetHeight + NEAR_END_PX)
      scroller.scrollTop = scroller.scrollHeight;
  }, [offers.asks, offers.rating, offers.transcript, wantsMail, visit.ratingProblem, visit.mailProblem]);

  // A submitted form is removed, so keep focus from falling back to the host page.
  const focusedForm = root.activeElement?.closest(".after form");
  useLayoutEffect(() => {
    if (!focusedForm || focusedForm.isConnected) return;
    const before = part(focusedForm.id === "mail" ? "[aria-expanded]" : "[aria-pressed=true]");
    (before ?? root.querySelector<HTMLElement>(".composer textarea"))?.focus();
  });
  useLayoutEffect(() => {
    if (wantsMail && part("[aria-expanded]:focus")) part("#address")?.focus();
  }, [wantsMail]);

  return (
    <div class="after" ref={box}>
      <p class="hidden" aria-live="polite">
        {offers.asks && !offers.rating && WORDS[scene.options.locale].question}
      </p>
      {offers.asks && rating(scene, visit)}
      {offers.transcript && transcript(scene, visit)}
    </div>
  );
}
