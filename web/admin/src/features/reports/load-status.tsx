/** Offline, loading, and error states for report pages. */
import { useIsOffline } from "../../app/offline-status.ts";
import { Button } from "../../ui/button.tsx";
import { EmptyState } from "../../ui/empty-state.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Spinner } from "../../ui/spinner.tsx";

export function LoadStatus({ error, onRetry }: { error: Error | null; onRetry: () => void }) {
  if (useIsOffline()) {
    return (
      <EmptyState title="You're offline">
        <p>This page will load when you reconnect.</p>
      </EmptyState>
    );
  }
  if (!error) {
    return <Spinner label="Loading" />;
  }
  return (
    <Notice kind="bad">
      <p>{error.message}</p>
      <Button small onClick={onRetry}>
        Try again
      </Button>
    </Notice>
  );
}
