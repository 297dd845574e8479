/** Offline, loading, and error states for report pages. */
import { useIsOffline } from "../../app/network.ts";
import { Button } from "../../ui/button.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Spinner } from "../../ui/spinner.tsx";

export function Unread({ error, onAgain }: { error: Error | null; onAgain: () => void }) {
  if (useIsOffline())
    return (
      <Empty title="You're offline">
        <p>This page will load when you reconnect.</p>
      </Empty>
    );
  if (!error) return <Spinner label="Loading" />;
  return (
    <Notice kind="bad">
      <p>{error.message}</p>
      <Button small onClick={onAgain}>
        Try again
      </Button>
    </Notice>
  );
}
