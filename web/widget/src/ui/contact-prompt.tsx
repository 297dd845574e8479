/** Asks for contact details and shows how replies will arrive. Only promises channels the server has confirmed. */
import { useLayoutEffect, useRef } from "preact/hooks";
import { findPhoneNumbers } from "../../../links/find-links.ts";
import { pinnedAdvice } from "../chat/emergency.ts";
import type { ChatState, ContactInput } from "../chat/state.ts";
import { interpolateLtr } from "./bidi.tsx";
import { hasReplyChannel, isEmailOnly } from "./reply-channels.ts";
import { useContactFields } from "./use-contact-fields.tsx";
import type { ViewProps } from "./view-props.ts";

function getContactAddress({ contact, identity }: ChatState) {
  const known = contact ?? identity?.visitor;
  return identity?.given?.phone || identity?.given?.email || known?.phone || known?.email;
}

/** Waits until the first message is stored, or the prompt would push "Not sent" out of view. */
export function shouldAskForContact(state: ChatState): boolean {
  const isActive = state.timeline.upTo > 0 && !state.presence?.closed;
  // The number came from the host page or an earlier chat, or was entered before the checkbox could load.
  const needsConsent = state.info?.sms_consent_required || state.identity?.replaces;
  const lacksConsent = needsConsent && !!state.identity?.visitor.phone;
  const isIncomplete = !getContactAddress(state) || !!lacksConsent;
  return !!state.info && isActive && !state.identity?.asked && isIncomplete;
}

/** Returns the last phone number the visitor typed in a message. */
function findPhoneInMessages({ timeline }: ChatState): string {
  let phone = "";
  for (const { author, body } of timeline.messages) {
    if (author === "visitor") {
      phone = findPhoneNumbers(body)[0] ?? phone;
    }
  }
  return phone;
}

interface ContactPromptProps extends ViewProps {
  autoFocus: boolean;
  /** Called when focus enters the form. */
  onEnter: () => void;
  onDone: (given?: ContactInput) => void;
}

export function ContactPrompt(props: ContactPromptProps) {
  const { state, strings, act, autoFocus, onEnter, onDone } = props;
  const submit = (given?: ContactInput) => {
    act.give(given);
    onDone(given);
  };
  const dismiss = () => submit();
  // "I'll wait here" would contradict advice to get outside.
  const skipLabel = pinnedAdvice(state) ? strings.noThanks : strings.waitHere;

  const needsName = false;
  const { form, contact, switchChannel } = useContactFields(
    props,
    needsName,
    submit,
    findPhoneInMessages(state),
  );

  useLayoutEffect(() => {
    if (autoFocus) {
      form.ref.current?.querySelector<HTMLElement>("#phone,#email")?.focus();
    }
  }, [autoFocus]);

  return (
    <form {...form} class="question" onFocusCapture={onEnter} aria-label={strings.contactPrompt}>
      <h3>{strings.contactPrompt}</h3>
      {contact()}
      <div class="row actions">
        {switchChannel}
        <button type="button" class="link" onClick={dismiss}>
          {getContactAddress(state) ? strings.cancel : skipLabel}
        </button>
        <button type="submit" class="primary">
          {strings.save}
        </button>
      </div>
    </form>
  );
}

/** Whether the customer expects texts that they won't get, as with a typo or a landline. */
function isNumberUntextable({ info, contact, identity }: ChatState): boolean {
  const hasDeclined = contact?.sms_declined || identity?.visitor.sms_consent === false;
  return hasReplyChannel(info, "text") && !!contact?.phone && !contact.answers_to && !hasDeclined;
}

function describeReplyChannel(state: ChatState, strings: ViewProps["strings"]) {
  const { contact } = state;
  const address = getContactAddress(state);

  if (contact?.text_only) {
    return contact.answers_to ? strings.replyByTextOnly : interpolateLtr(strings.mayContact, address);
  }
  if (contact?.answers_to) {
    return interpolateLtr(strings.replyByText, contact.answers_to);
  }
  const byEmail = contact?.mails_to && interpolateLtr(strings.replyByEmail, contact.mails_to);
  if (isNumberUntextable(state)) {
    return (
      <>
        <span class="problem">{interpolateLtr(strings.cantText, contact?.phone)}</span>{" "}
        {byEmail || strings.replyHere}
      </>
    );
  }
  if (byEmail) {
    return byEmail;
  }
  if (contact?.sms_declined) {
    return strings.noConsent;
  }
  return contact && address
    ? interpolateLtr(`${strings.replyHere} ${strings.mayContact}`, address)
    : strings.replyHere;
}

interface ContactStatusProps extends ViewProps {
  /** While we offer texts, "Texts are off" would contradict that. */
  isHidden: boolean;
  onEdit: () => void;
}

export function ContactStatus({ state, strings, act, isHidden, onEdit }: ContactStatusProps) {
  const { identity, contact, contactRefused, info } = state;
  const isEditable = !!state.info;
  const address = getContactAddress(state);

  /** Announce after the first message and after changes, not every time the widget opens. */
  const shouldAnnounce = useRef(state.historyUpTo === 0 && !contact);
  shouldAnnounce.current ||= !identity?.conversationId || !!identity.given;

  // A withheld message can make replies text-only, and any message after it can end that.
  const { messages } = state.timeline;
  const privateUpTo = messages.some(({ body }) => !body) && messages.length;
  // Refetch on return, since the visitor may have changed the number in another tab or texted STOP.
  useLayoutEffect(() => {
    if (isEditable && !document.hidden) {
      act.readContact();
    }
  }, [isEditable, identity?.conversationId, document.hidden, privateUpTo]);

  if ((isHidden || state.presence?.closed) && !identity?.given && !contactRefused) {
    return null;
  }

  // Once a number has texted us, only its owner can stop the texts.
  const isWithdrawalIgnored =
    identity?.visitor.sms_consent === false && !identity.given && !!contact?.answers_to;
  const addLabel = isEmailOnly(info) ? strings.leaveEmail : strings.leavePhone;
  return (
    <div class="reach row">
      <p>
        {identity?.given && interpolateLtr(`% · ${strings.sending}`, address)}
        <span role="status" aria-live={shouldAnnounce.current ? "polite" : "off"}>
          {contactRefused && <span class="problem">{strings.contactNotSaved} </span>}
          {!identity?.given && (isEditable ? contact : info) && describeReplyChannel(state, strings)}
          {isWithdrawalIgnored && ` ${strings.replyStop}`}
        </span>
      </p>
      {isEditable && (
        <button type="button" class="link" onClick={onEdit}>
          {address ? strings.change : addLabel}
        </button>
      )}
    </div>
  );
}
