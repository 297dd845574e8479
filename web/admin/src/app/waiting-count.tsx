/** Shows the number of chats that need a reply in the sidebar, the tab title, and the app badge. */
import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { formatWaitingCount, waitingCountQuery } from "../conversations/queries.ts";
import { useTitleCount } from "../ui/page-title.ts";
import styles from "./waiting-count.module.css";

export function WaitingCount() {
  const waiting = useQuery(waitingCountQuery).data ?? 0;
  useTitleCount(waiting > 0 ? formatWaitingCount(waiting) : "");
  useAppBadge(waiting);
  if (waiting === 0) {
    return null;
  }
  return (
    <span className={styles.count}>
      {formatWaitingCount(waiting)}
      <span className="unseen"> waiting for a reply</span>
    </span>
  );
}

function useAppBadge(count: number): void {
  useEffect(() => {
    const setBadge = (value: number) => void navigator.setAppBadge?.(value).catch(() => undefined);
    setBadge(count);
    return () => setBadge(0);
  }, [count]);
}
