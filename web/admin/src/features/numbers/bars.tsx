/** Bar charts for first response time, the notification funnel, and top pages. */
import { Section } from "../../ui/section.tsx";
import styles from "./bars.module.css";
import { ToChats } from "./to-chats.tsx";
import type { Narrowing, Numbers } from "./types.ts";
import { figure, nameOfPage, STEPS, WAITS } from "./words.ts";

interface Props {
  numbers: Numbers;
}

export function Waits({ numbers }: Props) {
  const classes = numbers.waited.filter(({ waited, chats }) => waited !== "still" || chats > 0);
  const most = Math.max(...classes.map(({ chats }) => chats));
  return (
    <Section title="First response time">
      <ul className={styles.bars}>
        {classes.map(({ waited, chats }) => (
          <li key={waited}>
            <Bar label={WAITS[waited].label} count={chats} most={most} which={{ waited }} />
          </li>
        ))}
      </ul>
    </Section>
  );
}

export function Steps({ numbers: { steps, chats } }: Props) {
  return (
    <Section title="Notification funnel" anchor="steps">
      <ol className={styles.bars}>
        {steps.map(({ step, reached, stopped }) => (
          <li key={step}>
            <Bar label={STEPS[step].label} count={reached} most={chats} which={{ reached: step }} />
            {step !== "answered" && stopped > 0 && (
              <ToChats count={stopped} which={{ stopped_at: step }} className={styles.stopped}>
                {figure(stopped)} dropped off<span className="unseen">: {STEPS[step].label}</span>
              </ToChats>
            )}
          </li>
        ))}
      </ol>
    </Section>
  );
}

export function Pages({ numbers: { pages } }: Props) {
  const most = Math.max(...pages.map(({ chats }) => chats));
  const label = (page: string) => {
    const name = nameOfPage(page);
    return pages.some((other) => other.page !== page && nameOfPage(other.page) === name) ? page : name;
  };
  return (
    <Section title="Top pages" anchor="pages">
      <ol className={styles.bars}>
        {pages.map(({ page, chats }) => (
          <li key={page}>
            <Bar label={label(page)} count={chats} most={most} which={{ page }} />
          </li>
        ))}
      </ol>
    </Section>
  );
}

interface BarProps {
  label: string;
  count: number;
  /** The count that fills the full width. Must be positive. */
  most: number;
  which: Narrowing;
}

function Bar({ label, count, most, which }: BarProps) {
  return (
    <ToChats count={count} which={which} className={styles.bar}>
      <span className={styles.label}>
        <bdi>{label}</bdi>
      </span>
      <span>
        {count > 0 && <span className={styles.fill} style={{ inlineSize: `${(100 * count) / most}%` }} />}
      </span>{" "}
      <span className={styles.count}>{figure(count)}</span>
    </ToChats>
  );
}
