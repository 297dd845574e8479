/** Shows the business name and availability. */
import { isTeammateEngaged } from "../chat/engagement.ts";
import { formatBackAt, formatDuration, interpolate } from "./format.ts";
import { Icon } from "./icons.tsx";
import { getConnectionError, type ViewProps } from "./view-props.ts";

export const TITLE_ID = "title";

export function Header({ state, options, strings, sound, act }: ViewProps) {
  const name = state.info?.business_name ?? strings.team;
  return (
    <div class="head">
      <span class="avatar" aria-hidden="true">
        {[...name][0]?.toUpperCase()}
      </span>
      <div class="who">
        <h2 id={TITLE_ID}>
          <bdi>{name}</bdi>
        </h2>
        <p>{statusLine({ state, options, strings })}</p>
      </div>
      <button
        type="button"
        class="icon"
        aria-label={sound ? strings.soundOff : strings.soundOn}
        onClick={act.toggleSound}
      >
        <Icon name={sound ? "sound" : "mute"} />
      </button>
      {!options.page && (
        <button type="button" class="icon" aria-label={strings.close} onClick={act.close}>
          <Icon name="down" />
        </button>
      )}
    </div>
  );
}

type StatusProps = Pick<ViewProps, "state" | "options" | "strings">;

function statusLine({ state, options, strings }: StatusProps) {
  const { info, presence } = state;
  const availability = presence ?? info;
  if (!availability || getConnectionError(state)) {
    return strings.connecting;
  }
  if (presence?.alerted && !presence.agent) {
    return strings.markedUrgent;
  }

  const isOpen = availability.open || presence?.alerted;
  if (presence?.agent && (isOpen || isTeammateEngaged(state))) {
    return withDot(presence.agent, true);
  }
  if (!isOpen) {
    const reopensAt = availability.open_again_at;
    const backAt = reopensAt && formatBackAt(reopensAt, strings, options.locale, info?.time_zone);
    return withDot(backAt || strings.away, false);
  }
  if (availability.can_notify === false) {
    return withDot(strings.leaveMessage, false);
  }

  const replyTimeS = info?.answers_within_s;
  if (!replyTimeS) {
    return withDot(strings.open, true);
  }
  return withDot(interpolate(strings.answers, formatDuration(replyTimeS, options.locale)), true);
}

function withDot(text: string, isAvailable: boolean) {
  return (
    <>
      <i class={isAvailable ? "dot on" : "dot"} />
      <span dir="auto">{text}</span>
    </>
  );
}
