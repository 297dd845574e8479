/** What the visitor should know beside the messages. */
import type { ComponentChildren } from "preact";
import { fill } from "./format.ts";
import { Icon } from "./icons.tsx";
import { troubleOf, type View } from "./view.ts";

export function Notices({ state, options, words }: View) {
  const { info, presence, gone, timeline, identity } = state;
  const trouble = troubleOf(state);
  const alerted = presence?.alerted;
  const open = alerted || (presence?.open ?? info?.open ?? true);
  const name = identity?.visitor.name;
  const { messages } = timeline;
  const unanswered =
    messages.length > 0 && !presence?.closed && !messages.some(({ author }) => author === "agent");
  return (
    <div ref={addAgain} class="notices" role="status">
      {gone && <Notice>{words.gone}</Notice>}
      {!trouble && presence?.closed && <Notice>{words.ended}</Notice>}
      {!trouble && (unanswered || !open) && (
        <Notice icon={open ? undefined : "moon"}>
          {unanswered && <strong>{name ? fill(words.got, name) : words.gotIt} </strong>}
          {!open && `${words.away}. `}
          {alerted && `${words.urgentHint} `}
          <Emergency {...{ info, words }} />
        </Notice>
      )}
      {trouble && (
        <Notice icon="alert">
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
        </Notice>
      )}
    </div>
  );
}

/** Screen readers tell what is added to a region that they know, so what it begins with is added once more. */
const addAgain = (region: HTMLElement | null) => {
  requestAnimationFrame(() => region?.append(...region.childNodes));
};

/** Whom to call, if the company has said so. */
export function Emergency({ info, words }: Pick<View["state"], "info"> & Pick<View, "words">) {
  const phone = info?.emergency_phone;
  return phone ? (
    <a class="call" href={phone.uri}>
      {fill(words.call, phone.text)}
    </a>
  ) : null;
}

function Notice({ icon, children }: { icon?: "moon" | "alert" | undefined; children: ComponentChildren }) {
  return (
    <div class={icon ? "notice alert" : "notice"}>
      {icon && <Icon name={icon} />}
      <p>{children}</p>
    </div>
  );
}
