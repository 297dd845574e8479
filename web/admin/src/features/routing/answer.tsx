/** Shows the routing preview as a timeline. */
import { Fragment } from "react";
import { Fold } from "../../ui/fold.tsx";
import { Icon } from "../../ui/icon.tsx";
import styles from "./answer.module.css";
import { type Moment, timeline } from "./timeline.ts";
import type { Rehearsed, StoredRouting } from "./types.ts";
import { DAY_MS, dateOf, dayWords, timeWords, WEEKDAYS, wallClock, weekdayOf } from "./wall-clock.ts";

const LIST = new Intl.ListFormat("en-US");
const REPEATS_NAMED_MAX = 3;

interface Props {
  rehearsed: Rehearsed;
  stored: StoredRouting;
  hasGroups: boolean;
  /** The result is for the previous input. */
  isOld: boolean;
}

export function Answer({ rehearsed, stored, hasGroups, isOld }: Props) {
  const { kind, word, group, customer_reads, steps } = rehearsed;
  const wall = (at: string) => wallClock(Date.parse(at), stored.time_zone ?? "UTC");
  const start = wall(rehearsed.at);
  const when = (at: string) => {
    const then = wall(at);
    if (dateOf(then) === dateOf(start)) return timeWords(then);
    const day = then - start < 6 * DAY_MS ? WEEKDAYS[weekdayOf(then)]?.slice(0, 3) : dayWords(then);
    return `${day} ${timeWords(then)}`;
  };
  const moments = timeline(steps);
  const [first] = moments;
  const isAtOnce =
    !group && first?.notTold.length === 0 && first.told.every((one) => !one.waitsUntil && !one.warning);
  const notices = steps.flatMap(({ told }) => told);
  const wordings = notices.filter(
    (one, index) => notices.findIndex(({ text }) => text === one.text) === index,
  );
  const canPress = stored.hears_keys && notices.some(({ by }) => by === "call");
  return (
    <div className={styles.answer}>
      <div className={styles.answer} aria-live="polite" aria-busy={isOld}>
        <p>
          <b>{kind === "urgent_chat" ? "Urgent" : "Not urgent"}</b>
          {kind === "urgent_chat" && word && (
            <>
              , based on the keyword “<bdi>{word}</bdi>”
            </>
          )}
          . {kind === "offline_hours" && "This is outside business hours. "}
          {hasGroups && group && (
            <>
              Routed to <bdi>{group}</bdi>.{" "}
            </>
          )}
          {isAtOnce && "Everyone is notified immediately."}
        </p>
        <ol className={styles.timeline} aria-label={`Timeline starting ${dayWords(start)}`}>
          {moments.map((moment) => (
            <Step key={moment.at} moment={moment} when={when} />
          ))}
        </ol>
        {customer_reads.map((text) => (
          <p key={text} className={styles.soft}>
            The customer sees: “<bdi>{text}</bdi>”
          </p>
        ))}
        <p className={styles.soft}>
          Notifications stop when someone{" "}
          {canPress ? "replies, claims the chat, or presses 1" : "replies or claims the chat"}.
        </p>
      </div>
      {wordings.length > 0 && (
        <Fold title="Message previews">
          {wordings.map(({ by, at, text }) => (
            <p key={text}>
              <small>
                {by === "call" ? "Call" : "Text"}, {when(at)}
              </small>
              <br />
              <bdi>{text}</bdi>
            </p>
          ))}
        </Fold>
      )}
    </div>
  );
}

function Step({
  moment: { at, told, notTold, again },
  when,
}: {
  moment: Moment;
  when: (at: string) => string;
}) {
  const times = again.map(when);
  return (
    <li>
      <time dateTime={at}>{when(at)}</time>
      <div>
        {told.map(({ by, waitsUntil, warning, names }) => (
          <p key={`${by} ${waitsUntil} ${warning}`} className={styles.told}>
            <Icon name={by === "call" ? "phone" : "sms"} size={18} />
            <span>
              {by === "call" ? "Call" : "Text"} to <Names names={names} />
              {waitsUntil && ` (delayed until ${when(waitsUntil)})`}
              {warning && <b> probably won't go through. {warning}</b>}
            </span>
          </p>
        ))}
        {notTold.map(({ why, names }) => (
          <small key={why}>
            Skips <Names names={names} />: <bdi>{why}</bdi>
          </small>
        ))}
        {times.length > 0 && (
          <small>
            {times.length > REPEATS_NAMED_MAX
              ? `Repeats at ${times[0]}, then ${times.length - 1} more times until ${times.at(-1)}.`
              : `Repeats at ${LIST.format(times)}.`}
          </small>
        )}
      </div>
    </li>
  );
}

function Names({ names }: { names: readonly string[] }) {
  return LIST.formatToParts(names).map(({ type, value }, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two people may have one name
    <Fragment key={index}>{type === "element" ? <bdi>{value}</bdi> : value}</Fragment>
  ));
}
