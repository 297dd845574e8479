/** Asks before logging out takes away files that have not been sent. */
import { Confirm } from "../ui/confirm.tsx";

export default function LogOutDialog(props: { run: () => Promise<unknown>; onClose: () => void }) {
  return (
    <Confirm open title="Log out without sending?" action="Log out" {...props}>
      Some photos, PDFs or voice messages are not sent yet. Logging out deletes them from this browser.
    </Confirm>
  );
}
