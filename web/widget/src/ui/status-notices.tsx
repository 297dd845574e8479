/** Status notices shown with the messages. */

import { interpolateLtr } from "./bidi.tsx";
import { interpolate } from "./format.ts";
import { getConnectionError, urgentStatus, type ViewProps } from "./view-props.ts";

export function Notices({ state, options, words }: ViewProps) {
  const { info, presence, gone, timeline, identity } = state;
  const connectionError = getConnectionError(state);
  const alerted = presence?.alerted;
  const open = alerted || ((presence ?? info)?.open ?? true);
  const name = identity?.visitor.name;
  const { messages } = timeline;
  const unanswered =
    messages.length > 0 && !presence?.closed && !messages.some(({ author }) => author === "agent");
  return (
    <div ref={announceInitialContent} class="notices" role="status">
      {gone && <p class="notice">{words.gone}</p>}
      {!connectionError && presence?.closed && <p class="notice">{words.ended}</p>}
      {!connectionError && (unanswered || !open) && (
        <p class={open ? "notice" : "notice alert"}>
          {unanswered && <strong>{name ? interpolate(words.got, name) : words.gotIt} </strong>}
          {!open && `${words.away}. `}
          {alerted && `${urgentStatus(state, words)} `}
          <EmergencyLink {...{ info, words }} />
        </p>
      )}
      {connectionError && (
        <p class="notice alert">
          {words[connectionError]} <EmergencyLink {...{ info, words }} />
          {options.fallbackUrl && (
            <a
              href={options.fallbackUrl}
              target={options.fallbackUrl.startsWith("http") ? "_blank" : undefined}
              rel="noopener"
            >
              {words.contact}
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
export function EmergencyLink({ info, words }: Pick<ViewProps["state"], "info"> & Pick<ViewProps, "words">) {
  const phone = info?.emergency_phone;
  return phone ? <a href={phone.uri}>{interpolateLtr(words.call, phone.text)}</a> : null;
}
