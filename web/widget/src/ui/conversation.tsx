/** The message list and its scroll behavior. */
import { Fragment } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { pinnedAdvice } from "../chat/emergency.ts";
import type { ContactInput } from "../chat/state.ts";
import { unreadCount } from "../chat/state-machine.ts";
import { Composer } from "./composer.tsx";
import { ContactPrompt, ContactStatus, shouldAskForContact } from "./contact-prompt.tsx";
import { EmergencyBanner } from "./emergency-banner.tsx";
import { EndChat } from "./end-chat.tsx";
import { formatDay, interpolate } from "./format.ts";
import { Greeting } from "./greeting.tsx";
import { Icon } from "./icons.tsx";
import { MessageBubble } from "./message-bubble.tsx";
import { buildMessageItems } from "./message-items.ts";
import { canOfferTexts, TextOffer } from "./sms-consent.tsx";
import { StatusNotices } from "./status-notices.tsx";
import { CallOffOffer, offersCallOff } from "./urgent-offer.tsx";
import { hasUnsavedContact, type ViewProps } from "./view-props.ts";

/** Within this distance, the list counts as scrolled to the bottom. */
const NEAR_END_PX = 48;

export function Conversation(view: ViewProps) {
  const { state, options, strings, act, postChat } = view;
  const scroller = useRef<HTMLDivElement>(null);
  const composer = useRef<HTMLTextAreaElement>(null);
  const historyLoaded = useRef(false);
  const [atEnd, setAtEnd] = useState(true);

  const advice = pinnedAdvice(state);
  const items = buildMessageItems(state).filter(({ key }) => key !== advice?.id);
  const visitorItems = items.filter((item) => item.author === "visitor");
  const newest = visitorItems[visitorItems.length - 1];
  const { presence, timeline, historyUpTo, agentTyping } = state;
  const agent = presence?.agent ?? state.info?.business_name ?? strings.team;
  const unreadTotal = unreadCount(state);

  const [editingContact, setEditingContact] = useState(false);
  const hasAgentReply = timeline.messages.some(({ author }) => author === "agent");
  const hasPostChatForm = hasAgentReply && postChat.part?.hasField(state);
  // An edit from the previous page carries on, once the form can show what's on record.
  const isEditing = editingContact || (hasUnsavedContact(view.typed) && !!state.contact);
  // The prompt keeps its phone field in view, which would scroll a post-chat field away.
  const showContactPrompt = isEditing || (shouldAskForContact(state) && !hasPostChatForm);
  // Only right after a number is entered, so a visitor who declined isn't asked each time the widget opens.
  // A fast server may have stored the first message before this first renders.
  const hasJustStarted = !state.identity?.conversationId || (historyUpTo === 0 && !state.contact);
  const [isNumberNew, setIsNumberNew] = useState(hasJustStarted);
  const showTextOffer = isNumberNew && canOfferTexts(state) && !showContactPrompt && !hasPostChatForm;

  const hasForm = showContactPrompt || hasPostChatForm;
  /** Stays set after a field loses focus, so that nothing moves while Save is being tapped. */
  const [isInForm, setIsInForm] = useState(false);
  const showCallOff = offersCallOff(state);

  if (hasAgentReply && !state.paused) {
    void postChat.load();
  }

  const find = (selector: string) => scroller.current?.querySelector(selector);

  /** If the contact prompt fills the widget, show a new reply or failure first, otherwise the contact field. */
  const scrollToEnd = () => {
    const element = scroller.current as HTMLDivElement;
    element.scrollTop = element.scrollHeight;
    const priorityItem = !find("input:focus") && find(".agent:last-child,.failed:last-child");
    if (showContactPrompt || showTextOffer) {
      (priorityItem || find("#phone,#email"))?.scrollIntoView({ block: "nearest" });
    }
  };

  const autoScroll = useRef(scrollToEnd);
  autoScroll.current = () => {
    if (atEnd && !find("#name:focus")) {
      scrollToEnd();
    }
  };
  useLayoutEffect(autoScroll.current, [
    items.length,
    agentTyping,
    showContactPrompt,
    showTextOffer,
    showCallOff,
    newest?.phase,
  ]);

  // Always scroll when the visitor sends a message or opens the contact prompt.
  useLayoutEffect(scrollToEnd, [visitorItems.length, editingContact]);

  // Stay at the bottom when the keyboard opens, the composer grows, or attachments render late.
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => autoScroll.current());
    observer.observe(scroller.current as HTMLDivElement);
    observer.observe(find("[role=log]") as Element);
    return () => observer.disconnect();
  }, []);

  useLayoutEffect(() => {
    // Enable announcements from the next render, so screen readers don't read out the history.
    historyLoaded.current = historyUpTo !== null && timeline.upTo >= historyUpTo;
    // Replies aren't scrolled into view while the visitor enters contact details, so don't mark them seen.
    if (atEnd && unreadTotal && !find("input:focus")) {
      act.markSeen();
    }
  });

  const handleScroll = () => {
    const { scrollTop, scrollHeight, clientHeight } = scroller.current as HTMLDivElement;
    setAtEnd(scrollHeight - scrollTop - clientHeight < NEAR_END_PX + (find("form")?.clientHeight ?? 0));
  };

  const closeContactPrompt = (given?: ContactInput) => {
    // A visitor who reopens the form and keeps their number has seen the checkbox before.
    const keepsNumber = editingContact && given?.phone === state.contact?.phone;
    setIsNumberNew(!!given?.phone && !keepsNumber);
    setEditingContact(false);
    composer.current?.focus();
  };

  return (
    <>
      <EmergencyBanner {...view} />
      <div class={`stage${hasForm ? " has-form" : ""}${showContactPrompt && isInForm ? " in-form" : ""}`}>
        <div
          class="scroll"
          ref={scroller}
          onScroll={handleScroll}
          tabIndex={0}
          role="group"
          aria-label={strings.history}
        >
          <EndChat {...view} />
          <Greeting {...view} />
          <div
            role="log"
            aria-label={strings.history}
            aria-live={historyLoaded.current ? "polite" : "off"}
            aria-relevant="additions"
          >
            {items.map((item) => (
              <Fragment key={item.key}>
                {item.newDay && <h3 class="day">{formatDay(item.at, new Date(), options.locale)}</h3>}
                <MessageBubble
                  {...{ ...view, item }}
                  newest={item === newest}
                  focusComposer={() => composer.current?.focus()}
                />
              </Fragment>
            ))}
          </div>
          <p class="typing" role="status">
            {agentTyping && interpolate(strings.typing, agent)}
          </p>
          {/* A form hides the offer. The key renews its double-tap guard when the form closes. */}
          <div role="status">{showCallOff && <CallOffOffer {...view} key={hasForm} />}</div>
          {showContactPrompt && (
            <ContactPrompt
              {...view}
              autoFocus={editingContact}
              onEnter={() => setIsInForm(true)}
              onDone={closeContactPrompt}
            />
          )}
          {showTextOffer && <TextOffer {...view} onDone={() => closeContactPrompt()} />}
          {hasAgentReply && postChat.part && <postChat.part.After {...view} words={strings} />}
        </div>
        {!atEnd && (
          <button type="button" class="latest" onClick={scrollToEnd}>
            <Icon name="down" />
            {unreadTotal ? interpolate(strings.unread, `${unreadTotal}`) : strings.latest}
          </button>
        )}
      </div>
      <StatusNotices {...view} hasForm={showContactPrompt || showTextOffer} />
      <ContactStatus {...view} isHidden={showTextOffer} onEdit={() => setEditingContact(true)} />
      <Composer {...view} field={composer} />
    </>
  );
}
