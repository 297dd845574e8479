/** Lets a waiting customer correct our guess about urgency with one tap. */
import { useLayoutEffect } from "preact/hooks";
import type { ViewProps } from "./view-props.ts";

export function UrgentOffer({ state, strings, act }: ViewProps) {
  const { contact, presence, timeline, outbox } = state;
  const mayBeWaiting = !presence?.alerted && !presence?.closed;
  const delayS = mayBeWaiting ? contact?.offer_urgent_in_s : undefined;
  // Servers without `answers_by` have no contact endpoint.
  const isSupported = state.info?.urgent_allowed && !!state.info.answers_by;

  // Only the server knows whether a message needs a reply, and whether anyone can be notified.
  useLayoutEffect(() => {
    if (isSupported && timeline.messages.length > 0) act.readContact();
  }, [timeline.upTo, isSupported, presence?.can_notify, presence?.claimed, presence?.alerted]);
  useLayoutEffect(() => {
    const timer = delayS ? setTimeout(act.readContact, delayS * 1_000) : undefined;
    return () => clearTimeout(timer);
  }, [contact, delayS]);

  if (presence?.alerted && !presence.closed && contact?.offer_can_wait && outbox.length === 0)
    return (
      <p class="notice offer">
        {strings.notUrgent}
        <button type="button" class="link" onClick={() => act.sendPreset(strings.canWait, false)}>
          {strings.canWait}
        </button>
      </p>
    );
  if (delayS !== 0 || outbox.some(({ urgent }) => urgent)) return null;
  return (
    <p class="notice offer">
      {strings.cantWait}
      <button type="button" class="primary" onClick={() => act.sendPreset(strings.emergency, true)}>
        {strings.emergency}
      </button>
    </p>
  );
}
