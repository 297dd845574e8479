/** Keeps the safety advice and the number to call above the messages. */
import { isAwaitingHelp, pinnedAdvice } from "../chat/emergency.ts";
import { linkify } from "./linkify.tsx";
import { EmergencyLink } from "./status-notices.tsx";
import type { ViewProps } from "./view-props.ts";

export function EmergencyBanner({ state, strings }: ViewProps) {
  const advice = pinnedAdvice(state);
  const showsNumber = isAwaitingHelp(state) && !!state.info?.emergency_phone;
  if (!advice && !showsNumber) {
    return null;
  }

  return (
    <div class="banner">
      {advice && (
        <p class="advice" role="alert" dir="auto" tabIndex={0}>
          {linkify(advice.body)}
        </p>
      )}
      {showsNumber && <EmergencyLink info={state.info} strings={strings} />}
    </div>
  );
}
