/** Reports page: a response time headline, highlights, and charts. */
import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useIsOffline } from "../../app/network.ts";
import { useMe } from "../../app/session.ts";
import { buttonClass } from "../../ui/button.tsx";
import { Empty } from "../../ui/empty.tsx";
import { SelectField } from "../../ui/field.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { exportUrl } from "../connections/export-url.ts";
import { counted } from "../notifications/words.ts";
import { Pages, Steps, Waits } from "./bars.tsx";
import { Facts } from "./facts.tsx";
import styles from "./page.module.css";
import { numbersQuery } from "./queries.ts";
import { daysOf, PERIODS } from "./search.ts";
import { chatsThatWaited, shareOf } from "./sums.ts";
import { Period, ToChats } from "./to-chats.tsx";
import type { Numbers } from "./types.ts";
import { Unread } from "./unread.tsx";
import { Week } from "./week.tsx";
import { QUICK } from "./words.ts";

const route = getRouteApi("/shell/reports");

export function NumbersPage() {
  const days = daysOf(route.useSearch());
  const isOffline = useIsOffline();
  const { data: numbers, error, refetch } = useQuery({ ...numbersQuery(days), enabled: !isOffline });
  return (
    <main id="numbers" className="page">
      <PageHeader title="Reports" actions={<Actions days={days} numbers={numbers} />} />
      {numbers ? (
        <Period value={{ days, from: numbers.from, to: numbers.to }}>
          {numbers.chats > 0 ? <Counts numbers={numbers} /> : <NoChats />}
          <small className={styles.foot}>
            {numbers.chats > 0 && "Select a metric to see its chats. "}
            Deleted, blocked, and imported chats aren't included.
          </small>
        </Period>
      ) : (
        <Unread error={error} onAgain={() => void refetch()} />
      )}
    </main>
  );
}

function Actions({ days, numbers }: { days: number; numbers: Numbers | undefined }) {
  const navigate = route.useNavigate();
  const isAdmin = useMe().role === "admin";
  const isOffline = useIsOffline();
  return (
    <div className={styles.actions}>
      <SelectField
        label={<span className="unseen">Date range</span>}
        value={days}
        onChange={({ target }) => void navigate({ search: { days: Number(target.value) }, replace: true })}
      >
        {PERIODS.map((period) => (
          <option key={period.days} value={period.days}>
            {period.label}
          </option>
        ))}
      </SelectField>
      {isAdmin && !isOffline && numbers && numbers.chats > 0 && (
        <a
          className={buttonClass("plain")}
          href={exportUrl("chats", { from: numbers.from, to: numbers.to })}
          download
        >
          Export
        </a>
      )}
    </div>
  );
}

function Counts({ numbers }: { numbers: Numbers }) {
  const { chats } = numbers;
  const quick = chatsThatWaited(numbers, "minute", "five_minutes");
  return (
    <>
      <p className={styles.headline}>
        <ToChats count={chats}>{counted(chats, "chat")}</ToChats>.{" "}
        <ToChats count={quick} which={{ waited: QUICK }}>
          {shareOf(quick, chats)} answered within 5 minutes
        </ToChats>
        .
      </p>
      <Facts numbers={numbers} />
      <div className={styles.plots}>
        <Waits numbers={numbers} />
        <Week cells={numbers.cells} />
        <Steps numbers={numbers} />
        {numbers.pages.length > 0 && <Pages numbers={numbers} />}
      </div>
    </>
  );
}

function NoChats() {
  return (
    <Empty title="No chats in this period">
      <p>Reports will appear once a customer starts a chat.</p>
    </Empty>
  );
}
