/** Four key metrics: unanswered chats, ratings, slowest hours, and text costs. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { counted, sum } from "../notifications/words.ts";
import styles from "./facts.module.css";
import { asksRatingQuery } from "./queries.ts";
import { chatsThatWaited, ENOUGH_CHATS, slowestOf } from "./sums.ts";
import { ToChats } from "./to-chats.tsx";
import type { Numbers } from "./types.ts";
import { cellName, figure, SLOW } from "./words.ts";

interface Props {
  numbers: Numbers;
}

export function Facts({ numbers }: Props) {
  return (
    <ul className={styles.facts}>
      <Unanswered numbers={numbers} />
      <Ratings numbers={numbers} />
      <Slowest numbers={numbers} />
      <Texts numbers={numbers} />
    </ul>
  );
}

function Unanswered({ numbers }: Props) {
  const never = chatsThatWaited(numbers, "never");
  const still = chatsThatWaited(numbers, "still");
  return (
    <li>
      <ToChats count={never} which={{ waited: "never" }} className={styles.fact}>
        <b>{figure(never)}</b> got no reply in chat
      </ToChats>
      {never > 0 && <small>Phone calls aren't counted.</small>}
      {still > 0 && (
        <ToChats count={still} which={{ waited: "still" }} className={styles.more}>
          {figure(still)} still waiting
        </ToChats>
      )}
    </li>
  );
}

function Ratings({ numbers }: Props) {
  const { good, bad } = numbers.ratings;
  const rated = good + bad;
  const { data: isAsked } = useQuery({ ...asksRatingQuery, enabled: rated === 0 });
  if (rated === 0) return isAsked && <Nothing title="No ratings" text="in this period" />;
  return (
    <li>
      <ToChats count={good} which={{ rating: "good" }} className={styles.fact}>
        <b>{`${figure(good)} of ${figure(rated)}`}</b> rated helpful
      </ToChats>
      {bad > 0 && (
        <ToChats count={bad} which={{ rating: "bad" }} className={styles.more}>
          {figure(bad)} rated not helpful
        </ToChats>
      )}
    </li>
  );
}

function Slowest({ numbers }: Props) {
  const cell = slowestOf(numbers.cells);
  if (!cell) {
    const isQuick = numbers.chats >= ENOUGH_CHATS && numbers.cells.every((one) => one.over_15_min === 0);
    if (isQuick) return <Nothing title="No slow hours" text="All replies were sent within 15 minutes." />;
    return <Nothing title="Slowest hours" text="Not enough data yet." />;
  }
  const { weekday, hour, chats, over_15_min } = cell;
  return (
    <li>
      <ToChats count={chats} which={{ weekday, hour }} className={styles.fact}>
        <b>{cellName(weekday, hour)}</b> had the slowest replies
      </ToChats>
      <ToChats count={over_15_min} which={{ weekday, hour, waited: SLOW }} className={styles.more}>
        {figure(over_15_min)} of {figure(chats)} waited over 15 minutes.
      </ToChats>
    </li>
  );
}

function Texts({ numbers: { from, to, chats, texts } }: Props) {
  const { segments, cost } = texts;
  if (segments === 0) return <Nothing title="No texts" text="sent" />;
  const each = cost && sum({ ...cost, amount: (Number(cost.amount) / chats).toFixed(4) });
  return (
    <li>
      <Link to="/notifications/log" search={{ days: `${from}..${to}` }} className={styles.fact}>
        <b>{cost ? sum(cost) : counted(segments, "text")}</b>{" "}
        {cost ? `for ${counted(segments, "text")}` : "sent"}
      </Link>
      {each && <small>{each} per chat</small>}
    </li>
  );
}

function Nothing({ title, text }: { title: string; text: string }) {
  return (
    <li>
      <span className={styles.fact}>
        <b>{title}</b> {text}
      </span>
    </li>
  );
}
