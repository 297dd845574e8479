/** Banner shown while Live Chat is disconnected, so a stale list isn't mistaken for a quiet day. */
import { Link } from "@tanstack/react-router";
import { useIsOffline } from "../../app/offline-status.ts";
import { useLive } from "../../live/provider.tsx";
import styles from "./page.module.css";

const WARN_AFTER_FAILURES = 2;

export function ConnectionNotice() {
  const isDisconnected = useLive(
    ({ connection, failures }) => connection !== "live" && failures >= WARN_AFTER_FAILURES,
  );
  // A socket can take minutes to detect that the network is down.
  const offline = useIsOffline();
  const asOf = useLive((state) => state.asOf);

  return (
    <div role="status" className={styles.notice}>
      {asOf && <p>You're offline. Last updated {asOf}.</p>}
      {!asOf && (isDisconnected || offline) && (
        <p>
          Reconnecting… We'll save your replies and send them when you're back online. If this continues,
          check <Link to="/health">Health</Link>.
        </p>
      )}
    </div>
  );
}
