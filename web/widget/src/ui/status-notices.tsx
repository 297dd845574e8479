/** Status notices shown with the messages. */

import { isAwaitingHelp } from "../chat/emergency.ts";
import { isTeammateEngaged } from "../chat/engagement.ts";
import { isFromTeammate } from "../chat/timeline.ts";
import { interpolateLtr } from "./bidi.tsx";
import { interpolate } from "./format.ts";
import { UrgentOffer } from "./urgent-offer.tsx";
import { getConnectionError, urgentStatus, type ViewProps } from "./view-props.ts";

export function StatusNotices(view: ViewProps & { hasForm?: boolean }) {
  const { state, options, strings, isFromLink, hasForm } = view;
  const { info, presence, gone, timeline, identity } = state;
  const connectionError = getConnectionError(state);
  const alerted = presence?.alerted;
  const open = alerted || ((presence ?? info)?.open ?? true);
  const name = identity?.visitor.name;

  const { messages } = timeline;
  const unanswered = messages.length > 0 && !presence?.closed && !messages.some(isFromTeammate);
  const last = messages[messages.length - 1];
  const isUrgent = alerted && !presence.claimed && presence.can_notify !== false;

  // After hours, the emergency number is still useful once someone has replied.
  const isAway = !open && !isTeammateEngaged(state);
  const hasNotice = unanswered || isAway || (!open && !!info?.emergency_phone);

  // The auto-reply already says the same, and repeating it would push the customer's message out of view.
  const repeatsAutoReply =
    (isUrgent || (!alerted && state.contact?.offer_urgent_in_s === 0)) &&
    last?.author === "auto" &&
    last.seq !== presence?.safety_seq &&
    last.body.includes(info?.emergency_phone?.text ?? "");
  // In an emergency, the form is the one next step. Only news interrupts it, such as a claim.
  const isRedundant = repeatsAutoReply || (isUrgent && hasForm);
  const showsPhoneBelow = hasNotice || connectionError;

  return (
    <div ref={announceInitialContent} class="notices" role="status">
      {gone && (
        <p class="notice">
          {isFromLink ? strings.linkGone : strings.gone}{" "}
          {!showsPhoneBelow && <EmergencyLink {...{ info, strings }} />}
        </p>
      )}
      {!connectionError && presence?.closed && <p class="notice">{strings.ended}</p>}
      {!connectionError && !isRedundant && hasNotice && (
        <p class={isAway ? "notice alert" : "notice"}>
          {unanswered && <strong>{name ? interpolate(strings.got, name) : strings.gotIt} </strong>}
          {isAway && `${strings.away}. `}
          {alerted && `${urgentStatus(state, strings)} `}
          {!isAwaitingHelp(state) && <EmergencyLink {...{ info, strings }} />}
        </p>
      )}
      {!connectionError && <UrgentOffer {...view} />}
      {connectionError && (
        <p class="notice alert">
          {strings[connectionError]} <EmergencyLink {...{ info, strings }} />
          {options.fallbackUrl && (
            <a
              href={options.fallbackUrl}
              target={options.fallbackUrl.startsWith("http") ? "_blank" : undefined}
              rel="noopener"
            >
              {strings.contact}
            </a>
          )}
        </p>
      )}
    </div>
  );
}

/** Screen readers only announce additions to an existing live region, so re-append the initial content. */
const announceInitialContent = (region: HTMLElement | null) => {
  requestAnimationFrame(() => region?.append(...region.childNodes));
};

/** Links to the emergency phone number, if one is set. */
export function EmergencyLink({
  info,
  strings,
}: Pick<ViewProps["state"], "info"> & Pick<ViewProps, "strings">) {
  const phone = info?.emergency_phone;
  return phone ? <a href={phone.uri}>{interpolateLtr(strings.call, phone.text)}</a> : null;
}
