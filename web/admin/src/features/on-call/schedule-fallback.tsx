/** Loading and error states for the schedule. */
import { Notice } from "../../ui/notice.tsx";
import { Spinner } from "../../ui/spinner.tsx";

export function ScheduleFallback({ error }: { error: Error | null }) {
  if (!error) {
    return <Spinner label="Loading schedule…" />;
  }
  return <Notice kind="bad">Couldn't load the schedule. {error.message}</Notice>;
}
