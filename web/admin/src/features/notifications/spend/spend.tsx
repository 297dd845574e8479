/** Text usage and cost compared with the daily limits. */
import { useQuery } from "@tanstack/react-query";
import { locale } from "../../../ui/locale.ts";
import { Meter } from "../../../ui/meter.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Spinner } from "../../../ui/spinner.tsx";
import { spendQuery } from "../data.ts";
import type { Spend as Spent } from "../types.ts";
import { counted, price, spent } from "../words.ts";
import { Days } from "./days.tsx";
import styles from "./spend.module.css";

export function Spend() {
  const { data, error } = useQuery(spendQuery);
  if (!data) return error ? <Notice>{error.message}</Notice> : <Spinner label="Loading" />;
  const { today, month, days, price_per_segment } = data;
  return (
    <div className={styles.spend}>
      <Today today={today} />
      <div className={styles.sums}>
        <p>
          Today: {spent(today)}. This month: {spent(month)}.
        </p>
        {price_per_segment && (
          <small>
            Estimated at {price(price_per_segment)} per text, as set under Costs. Carrier fees aren't
            included.
          </small>
        )}
        <small>
          Sent this month: {counted(month.segments - month.customer_segments, "text")} to your team and{" "}
          {counted(month.customer_segments, "text")} to customers.
        </small>
      </div>
      {days.some(({ segments }) => segments > 0) && <Days days={days} />}
    </div>
  );
}

const NEARLY = 0.8;

function Today({ today }: Pick<Spent, "today">) {
  const { cap_segments: cap, customer_segments: customers, customer_cap_segments: customerCap } = today;
  const alerts = today.segments - customers;
  return (
    <>
      <div className={styles.pair}>
        <Used label="Team texts today" texts={alerts} cap={cap} />
        <Used label="Customer texts today" texts={customers} cap={customerCap} />
      </div>
      {alerts >= cap ? (
        <Notice kind="bad">
          {cap === 0
            ? "The limit is 0. Your team won't get texts until you raise it."
            : "You've reached today's limit. Texts resume after midnight or when you raise the limit."}
        </Notice>
      ) : (
        alerts >= cap * NEARLY && <Notice kind="warning">You're close to today's limit.</Notice>
      )}
      {customers >= customerCap && (
        <Notice kind="warning">
          You've reached today's limit for customer texts. Raise it to send more.
        </Notice>
      )}
    </>
  );
}

function Used({ label, texts, cap }: { label: string; texts: number; cap: number }) {
  const text = `${texts.toLocaleString(locale())} of ${counted(cap, "text")}`;
  return <Meter label={label} value={texts} max={cap} text={text} />;
}
