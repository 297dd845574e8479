/** Warns that logging out discards unsent work. */
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";

export default function LogOutDialog(props: { onConfirm: () => Promise<unknown>; onClose: () => void }) {
  return (
    <ConfirmDialog open title="Log out without sending?" action="Log out" {...props}>
      You have unsent replies, drafts, or files. Logging out deletes them from this device.
    </ConfirmDialog>
  );
}
