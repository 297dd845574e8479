/** Asks for contact details and shows how replies will arrive. Only promises channels the server has confirmed. */
import type { Given } from "../chat/state.ts";
import { around } from "../window/links.tsx";
import { mailsOnly } from "../window/ways.ts";
import type { LaterHost, Scene } from "./contract.ts";
import { WORDS } from "./words.ts";

type State = Scene["state"];

/** Requires nine or more digits, since a date has eight. */
const PHONE = /[+(]*\d(\)?[ ./-]?\(?\d){8,}/;

/** Older servers don't accept contact details after the first message. */
const takesContact = ({ info }: State) => !!info?.answers_by;

function addressOf({ contact, identity }: State) {
  const known = identity?.given ?? contact ?? identity?.visitor;
  return known?.phone || known?.email;
}

/** Waits until the first message is stored, or the prompt would push "Not sent" out of view. */
export function isToBeAsked(state: State): boolean {
  const isGoingOn = state.timeline.upTo > 0 && !state.presence?.closed;
  return takesContact(state) && isGoingOn && !state.identity?.asked && !addressOf(state);
}

/** Returns the last phone number the visitor typed in a message. */
function writtenNumber({ timeline }: State): string {
  let written = "";
  for (const { author, body } of timeline.messages) {
    if (author === "visitor") written = PHONE.exec(body)?.[0] ?? written;
  }
  return written;
}

/** Takes focus only if the visitor opened it (`called`). */
export function Question(
  { useFields, useLayoutEffect }: LaterHost,
  scene: Scene & { called: boolean; done: () => void },
) {
  const { state, options, act, called, done } = scene;
  const words = WORDS[options.locale];
  const answer = (given?: Given) => {
    act.give(given);
    done();
  };
  const { form, contact, otherWay } = useFields(scene, false, answer, writtenNumber(state));
  useLayoutEffect(() => {
    if (called) form.ref.current?.querySelector<HTMLElement>("#phone,#email")?.focus();
  }, [called]);
  return (
    <form {...form} class="question" aria-label={words.question}>
      <h3>{words.question}</h3>
      {contact(
        <button type="submit" class="primary">
          {words.save}
        </button>,
      )}
      <div class="row">
        {otherWay}
        <button type="button" class="link" onClick={() => answer()}>
          {addressOf(state) ? words.cancel : words.stay}
        </button>
      </div>
    </form>
  );
}

export function Reach({ useLayoutEffect, useRef }: LaterHost, scene: Scene & { change: () => void }) {
  const { state, options, act, change } = scene;
  const words = WORDS[options.locale];
  const { identity, contact, contactRefused, info } = state;
  const changeable = takesContact(state);
  const address = addressOf(state);
  /** Announce after the first message and after changes, not every time the widget opens. */
  const isNews = useRef(state.historyUpTo === 0 && !contact);
  isNews.current ||= !identity?.conversationId || !!identity.given;
  // Refetch on return, since the visitor may have changed the number in another tab or texted STOP.
  useLayoutEffect(() => {
    if (changeable && !document.hidden) act.readContact();
  }, [changeable, identity?.conversationId, document.hidden]);

  if (state.presence?.closed && !identity?.given && !contactRefused) return null;
  const promise = contact?.answers_to
    ? around(words.weText, contact.answers_to)
    : contact?.mails_to
      ? around(words.weMail, contact.mails_to)
      : contact && address
        ? around(`${words.here} ${words.mayReach}`, address)
        : words.here;
  return (
    <div class="reach row">
      <p>
        {identity?.given && around(`% · ${scene.words.sending}`, address)}
        <span role="status" aria-live={isNews.current ? "polite" : "off"}>
          {contactRefused && <span class="problem">{words.notChanged} </span>}
          {!identity?.given && (changeable ? contact : info) && promise}
        </span>
      </p>
      {changeable && (
        <button type="button" class="link" onClick={change}>
          {address ? words.change : mailsOnly(info) ? words.leaveEmail : words.leaveContact}
        </button>
      )}
    </div>
  );
}
