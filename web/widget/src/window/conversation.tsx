/** The messages, and the way down to the latest. */
import { Fragment } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { unread } from "../chat/step.ts";
import { Bubble } from "./bubble.tsx";
import { Composer } from "./composer.tsx";
import { day } from "./format.ts";
import { Icon } from "./icons.tsx";
import { itemsOf } from "./items.ts";
import { Notices } from "./notices.tsx";
import { isToBeAsked, Question, Reach } from "./reach.tsx";
import type { View } from "./view.ts";
import { fill } from "./words.ts";

/** Within this distance of the end, the reader is at the end. */
const NEAR_END_PX = 48;

export function Conversation(view: View) {
  const { state, options, words, act } = view;
  const scroller = useRef<HTMLDivElement>(null);
  const composer = useRef<HTMLTextAreaElement>(null);
  const complete = useRef(false);
  const [atEnd, setAtEnd] = useState(true);
  const items = itemsOf(state);
  const own = items.filter((item) => item.author === "visitor");
  const newest = own[own.length - 1];
  const { presence, timeline, historyUpTo, agentTypes } = state;
  const agent = presence?.agent ?? state.info?.business_name ?? words.team;
  const waiting = unread(state);
  const [leaving, setLeaving] = useState(false);
  /** The message under which the visitor has called up the question. Later ones follow it, so it hides no answer. */
  const [calledAt, setCalledAt] = useState<number>();
  const questionAt = calledAt ?? (isToBeAsked(state) ? 0 : undefined);

  const toEnd = () => {
    const element = scroller.current;
    if (element) element.scrollTop = element.scrollHeight;
  };
  useLayoutEffect(() => {
    if (atEnd) toEnd();
  }, [items.length, agentTypes, atEnd, questionAt]);
  // What the visitor wrote themselves is always shown.
  useLayoutEffect(toEnd, [own.length]);
  // The window may shrink while the reader is at the end: the keyboard opens, the composer grows.
  useLayoutEffect(() => {
    const observer = new ResizeObserver(
      () => atEnd && !scroller.current?.querySelector("input:focus") && toEnd(),
    );
    if (scroller.current) observer.observe(scroller.current);
    return () => observer.disconnect();
  }, [atEnd]);
  useLayoutEffect(() => {
    // What is drawn together with the end of the history is history, too, so the log speaks from the next drawing on.
    complete.current = historyUpTo !== null && timeline.upTo >= historyUpTo;
    if (atEnd && waiting) act.looked();
  });

  const scrolled = () => {
    const { scrollTop, scrollHeight, clientHeight } = scroller.current as HTMLDivElement;
    setAtEnd(scrollHeight - scrollTop - clientHeight < NEAR_END_PX);
  };
  const answered = () => {
    setCalledAt(undefined);
    composer.current?.focus();
  };
  return (
    <>
      <div class="stage">
        <div
          class="scroll"
          ref={scroller}
          onScroll={scrolled}
          tabIndex={0}
          role="group"
          aria-label={words.history}
        >
          <button
            type="button"
            class="link leave"
            aria-disabled={state.outbox.length > 0}
            aria-expanded={leaving}
            onClick={() => setLeaving(!leaving && state.outbox.length === 0)}
          >
            {words.end}
          </button>
          {/* Elsewhere, so that tapping twice removes nothing. */}
          {leaving && (
            <button type="button" class="link leave" onClick={act.end}>
              {words.endSure}
            </button>
          )}
          <div
            role="log"
            aria-label={words.history}
            aria-live={complete.current ? "polite" : "off"}
            aria-relevant="additions"
          >
            {items.map((item, place) => (
              <Fragment key={item.key}>
                {item.newDay && <h3 class="day">{day(item.at, new Date(), options.locale)}</h3>}
                <Bubble
                  {...{ item, words, options, act, agent }}
                  newest={item === newest}
                  focusComposer={() => composer.current?.focus()}
                />
                {place === questionAt && (
                  <Question {...view} called={calledAt !== undefined} done={answered} />
                )}
              </Fragment>
            ))}
          </div>
          {agentTypes && (
            <p class="typing" aria-hidden="true">
              <i />
              <i />
              <i />
            </p>
          )}
          <span class="hidden" role="status">
            {agentTypes && fill(words.typing, agent)}
          </span>
        </div>
        {!atEnd && (
          <button type="button" class="latest" onClick={toEnd}>
            <Icon name="latest" />
            {waiting ? fill(words.unread, `${waiting}`) : words.latest}
          </button>
        )}
      </div>
      <Notices {...view} />
      <Reach {...view} change={() => setCalledAt(items.length - 1)} />
      <Composer {...view} field={composer} />
    </>
  );
}
