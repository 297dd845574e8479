/** The message list and its scroll behavior. */
import { Fragment } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { unread } from "../chat/step.ts";
import { Bubble } from "./bubble.tsx";
import { Composer } from "./composer.tsx";
import { day, fill } from "./format.ts";
import { Hello } from "./hello.tsx";
import { Icon } from "./icons.tsx";
import { itemsOf, pinnedAdvice } from "./items.ts";
import { Notices } from "./notices.tsx";
import type { View } from "./view.ts";

/** Within this distance, the list counts as scrolled to the bottom. */
const NEAR_END_PX = 48;

export function Conversation(view: View) {
  const { state, options, words, act, later } = view;
  const scroller = useRef<HTMLDivElement>(null);
  const composer = useRef<HTMLTextAreaElement>(null);
  const complete = useRef(false);
  const [atEnd, setAtEnd] = useState(true);
  const advice = pinnedAdvice(state);
  const items = itemsOf(state).filter(({ key }) => key !== advice?.id);
  const own = items.filter((item) => item.author === "visitor");
  const newest = own[own.length - 1];
  const { presence, timeline, historyUpTo, agentTypes } = state;
  const agent = presence?.agent ?? state.info?.business_name ?? words.team;
  const waiting = unread(state);
  const [leaving, setLeaving] = useState(false);
  const [called, setCalled] = useState(false);
  const asking = called || later?.isToBeAsked(state);
  const part = (selector: string) => scroller.current?.querySelector(selector);

  /** If the contact prompt fills the widget, show a new reply or failure first, otherwise the contact field. */
  const toEnd = () => {
    const element = scroller.current as HTMLDivElement;
    element.scrollTop = element.scrollHeight;
    const news = !part("input:focus") && part(".agent:last-child,.failed:last-child");
    if (asking) (news || part("#phone,#email"))?.scrollIntoView({ block: "nearest" });
  };
  const follow = useRef(toEnd);
  follow.current = () => {
    if (atEnd && !part("#name:focus")) toEnd();
  };
  useLayoutEffect(follow.current, [items.length, agentTypes, asking, newest?.phase]);
  // Always scroll when the visitor sends a message or opens the contact prompt.
  useLayoutEffect(toEnd, [own.length, called]);
  // Stay at the bottom when the keyboard opens, the composer grows, or attachments render late.
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => follow.current());
    observer.observe(scroller.current as HTMLDivElement);
    observer.observe(part("[role=log]") as Element);
    return () => observer.disconnect();
  }, []);
  useLayoutEffect(() => {
    // Enable announcements from the next render, so screen readers don't read out the history.
    complete.current = historyUpTo !== null && timeline.upTo >= historyUpTo;
    // Replies aren't scrolled into view while the visitor enters contact details, so don't mark them seen.
    if (atEnd && waiting && !part("input:focus")) act.looked();
  });

  const scrolled = () => {
    const { scrollTop, scrollHeight, clientHeight } = scroller.current as HTMLDivElement;
    setAtEnd(scrollHeight - scrollTop - clientHeight < NEAR_END_PX + (part("form")?.clientHeight ?? 0));
  };
  const answered = () => {
    setCalled(false);
    composer.current?.focus();
  };
  return (
    <>
      {advice && (
        <p class="advice alert" role="alert" dir="auto" tabIndex={0}>
          {later?.linked(advice.body, false) ?? advice.body}
        </p>
      )}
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
          {/* Placed away from "End chat" so a double tap can't confirm. */}
          {leaving && (
            <button type="button" class="link sure" onClick={act.end}>
              {words.endSure}
            </button>
          )}
          <Hello {...view} />
          <div
            role="log"
            aria-label={words.history}
            aria-live={complete.current ? "polite" : "off"}
            aria-relevant="additions"
          >
            {items.map((item) => (
              <Fragment key={item.key}>
                {item.newDay && <h3 class="day">{day(item.at, new Date(), options.locale)}</h3>}
                <Bubble
                  {...{ ...view, item, agent }}
                  newest={item === newest}
                  focusComposer={() => composer.current?.focus()}
                />
              </Fragment>
            ))}
          </div>
          <p class="typing" role="status">
            {agentTypes && fill(words.typing, agent)}
          </p>
          {later && asking && <later.Question {...view} called={called} done={answered} />}
          {later && <later.After {...view} />}
        </div>
        {!atEnd && (
          <button type="button" class="latest" onClick={toEnd}>
            <Icon name="down" />
            {waiting ? fill(words.unread, `${waiting}`) : words.latest}
          </button>
        )}
      </div>
      <Notices {...view} />
      {later && <later.Reach {...view} change={() => setCalled(true)} />}
      <Composer {...view} field={composer} />
    </>
  );
}
