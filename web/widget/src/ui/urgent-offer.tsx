/** Lets a waiting customer correct our guess about urgency with one tap. */
import { useLayoutEffect } from "preact/hooks";
import type { ChatState } from "../chat/state.ts";
import { GuardedButton } from "./guarded-button.tsx";
import { getConnectionError, type ViewProps } from "./view-props.ts";

/** Seconds until the emergency button appears. Undefined if the customer isn't waiting. */
function offerDelayS({ contact, presence }: ChatState): number | undefined {
  const mayBeWaiting = !presence?.alerted && !presence?.closed;
  return mayBeWaiting ? contact?.offer_urgent_in_s : undefined;
}

export function offersEmergency(state: ChatState): boolean {
  const isAlreadySending = state.outbox.some(({ urgent }) => urgent);
  return offerDelayS(state) === 0 && !isAlreadySending && !getConnectionError(state);
}

export function UrgentOffer({ state, strings, act }: ViewProps) {
  const { contact, presence, timeline } = state;
  const delayS = offerDelayS(state);
  // Servers without `answers_by` have no contact endpoint.
  const isSupported = state.info?.urgent_allowed && !!state.info.answers_by;

  // Only the server knows whether a message needs a reply, and whether anyone can be notified.
  useLayoutEffect(() => {
    if (isSupported && timeline.messages.length > 0) {
      // The contact response also says which button to offer.
      act.readContact();
    }
  }, [timeline.upTo, isSupported, presence?.can_notify, presence?.claimed, presence?.alerted]);
  useLayoutEffect(() => {
    const timer = delayS ? setTimeout(act.readContact, delayS * 1_000) : undefined;
    return () => clearTimeout(timer);
  }, [contact, delayS]);

  if (!offersEmergency(state)) {
    return null;
  }
  return (
    <p class="notice offer">
      {strings.cantWait}
      <GuardedButton
        class="link emergency"
        onClick={() => act.sendPreset({ body: strings.emergency, urgent: true })}
      >
        {strings.emergency}
      </GuardedButton>
    </p>
  );
}

export function offersCallOff(state: ChatState): boolean {
  const { contact, presence, outbox } = state;
  const isGuess = !!(contact?.offer_no_danger || contact?.offer_can_wait);
  return (
    isGuess && !!presence?.alerted && !presence.closed && outbox.length === 0 && !getConnectionError(state)
  );
}

/** Follows the messages, where it can't be mistaken for a form's button. */
export function CallOffOffer({ state, strings, act }: ViewProps) {
  // After a possible hazard, we mustn't suggest that it can wait.
  const mayBeHazard = state.contact?.offer_no_danger;
  const body = mayBeHazard ? strings.noDanger : strings.canWait;

  return (
    <p class="notice offer call-off">
      {mayBeHazard ? strings.misunderstood : strings.notUrgent}
      <GuardedButton class="link" onClick={() => act.sendPreset({ body, notUrgent: true })}>
        {body}
      </GuardedButton>
    </p>
  );
}
