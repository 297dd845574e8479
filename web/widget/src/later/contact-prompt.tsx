/** Asks for contact details and shows how replies will arrive. Only promises channels the server has confirmed. */
import type { ContactInput } from "../chat/state.ts";
import { interpolateLtr } from "../ui/bidi.tsx";
import { isEmailOnly } from "../ui/reply-channels.ts";
import type { ChunkProps, LaterHost } from "./contract.ts";
import { STRINGS } from "./strings.ts";

type State = ChunkProps["state"];

/** Requires nine or more digits, since a date has eight. */
const PHONE = /[+(]*\d(\)?[ ./-]?\(?\d){8,}/;

/** Older servers don't accept contact details after the first message. */
const canUpdateContact = ({ info }: State) => !!info?.answers_by;

function getContactAddress({ contact, identity }: State) {
  const known = identity?.given ?? contact ?? identity?.visitor;
  return known?.phone || known?.email;
}

/** Waits until the first message is stored, or the prompt would push "Not sent" out of view. */
export function shouldAskForContact(state: State): boolean {
  const isActive = state.timeline.upTo > 0 && !state.presence?.closed;
  return canUpdateContact(state) && isActive && !state.identity?.asked && !getContactAddress(state);
}

/** Returns the last phone number the visitor typed in a message. */
function findPhoneInMessages({ timeline }: State): string {
  let phone = "";
  for (const { author, body } of timeline.messages) {
    if (author === "visitor") phone = PHONE.exec(body)?.[0] ?? phone;
  }
  return phone;
}

/** Takes focus only if the visitor opened it (`called`). */
export function ContactPrompt(
  { useFields, useLayoutEffect }: LaterHost,
  props: ChunkProps & { called: boolean; done: () => void },
) {
  const { state, options, act, called, done } = props;
  const strings = STRINGS[options.locale];
  const submit = (given?: ContactInput) => {
    act.give(given);
    done();
  };
  const { form, contact, otherWay } = useFields(props, false, submit, findPhoneInMessages(state));
  useLayoutEffect(() => {
    if (called) form.ref.current?.querySelector<HTMLElement>("#phone,#email")?.focus();
  }, [called]);
  return (
    <form {...form} class="question" aria-label={strings.question}>
      <h3>{strings.question}</h3>
      {contact(
        <button type="submit" class="primary">
          {strings.save}
        </button>,
      )}
      <div class="row">
        {otherWay}
        <button type="button" class="link" onClick={() => submit()}>
          {getContactAddress(state) ? strings.cancel : strings.stay}
        </button>
      </div>
    </form>
  );
}

export function ContactStatus(
  { useLayoutEffect, useRef }: LaterHost,
  props: ChunkProps & { change: () => void },
) {
  const { state, options, act, change } = props;
  const strings = STRINGS[options.locale];
  const { identity, contact, contactRefused, info } = state;
  const isEditable = canUpdateContact(state);
  const address = getContactAddress(state);
  /** Announce after the first message and after changes, not every time the widget opens. */
  const shouldAnnounce = useRef(state.historyUpTo === 0 && !contact);
  shouldAnnounce.current ||= !identity?.conversationId || !!identity.given;
  // Refetch on return, since the visitor may have changed the number in another tab or texted STOP.
  useLayoutEffect(() => {
    if (isEditable && !document.hidden) act.readContact();
  }, [isEditable, identity?.conversationId, document.hidden]);

  if (state.presence?.closed && !identity?.given && !contactRefused) return null;
  const statusText = contact?.answers_to
    ? interpolateLtr(strings.weText, contact.answers_to)
    : contact?.mails_to
      ? interpolateLtr(strings.weMail, contact.mails_to)
      : contact && address
        ? interpolateLtr(`${strings.here} ${strings.mayReach}`, address)
        : strings.here;
  return (
    <div class="reach row">
      <p>
        {identity?.given && interpolateLtr(`% · ${props.words.sending}`, address)}
        <span role="status" aria-live={shouldAnnounce.current ? "polite" : "off"}>
          {contactRefused && <span class="problem">{strings.notChanged} </span>}
          {!identity?.given && (isEditable ? contact : info) && statusText}
        </span>
      </p>
      {isEditable && (
        <button type="button" class="link" onClick={change}>
          {address ? strings.change : isEmailOnly(info) ? strings.leaveEmail : strings.leaveContact}
        </button>
      )}
    </div>
  );
}
