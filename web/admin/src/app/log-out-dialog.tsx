/** Warns that logging out discards unsent work. */
import { Confirm } from "../ui/confirm.tsx";

export default function LogOutDialog(props: { run: () => Promise<unknown>; onClose: () => void }) {
  return (
    <Confirm open title="Log out without sending?" action="Log out" {...props}>
      You have unsent replies, drafts, or files. Logging out deletes them from this device.
    </Confirm>
  );
}
