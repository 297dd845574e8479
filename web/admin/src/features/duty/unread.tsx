/** What stands in place of the turns until they are read. */
import { Notice } from "../../ui/notice.tsx";
import { Spinner } from "../../ui/spinner.tsx";

export function Unread({ error }: { error: Error | null }) {
  if (!error) return <Spinner label="Turns and absences are being read" />;
  return <Notice kind="bad">Turns and absences could not be read. {error.message}</Notice>;
}
