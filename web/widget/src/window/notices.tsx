/** Status notices shown with the messages. */
import { fill } from "./format.ts";
import { around } from "./links.tsx";
import { troubleOf, urgentStatus, type View } from "./view.ts";

export function Notices({ state, options, words }: View) {
  const { info, presence, gone, timeline, identity } = state;
  const trouble = troubleOf(state);
  const alerted = presence?.alerted;
  const open = alerted || ((presence ?? info)?.open ?? true);
  const name = identity?.visitor.name;
  const { messages } = timeline;
  const unanswered =
    messages.length > 0 && !presence?.closed && !messages.some(({ author }) => author === "agent");
  return (
    <div ref={addAgain} class="notices" role="status">
      {gone && <p class="notice">{words.gone}</p>}
      {!trouble && presence?.closed && <p class="notice">{words.ended}</p>}
      {!trouble && (unanswered || !open) && (
        <p class={open ? "notice" : "notice alert"}>
          {unanswered && <strong>{name ? fill(words.got, name) : words.gotIt} </strong>}
          {!open && `${words.away}. `}
          {alerted && `${urgentStatus(state, words)} `}
          <Emergency {...{ info, words }} />
        </p>
      )}
      {trouble && (
        <p class="notice alert">
          {words[trouble]} <Emergency {...{ info, words }} />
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
const addAgain = (region: HTMLElement | null) => {
  requestAnimationFrame(() => region?.append(...region.childNodes));
};

/** Links to the emergency phone number, if one is set. */
export function Emergency({ info, words }: Pick<View["state"], "info"> & Pick<View, "words">) {
  const phone = info?.emergency_phone;
  return phone ? <a href={phone.uri}>{around(words.call, phone.text)}</a> : null;
}
