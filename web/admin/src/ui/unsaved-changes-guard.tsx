/** Prompts before navigating away or closing the window with unsaved changes. */
import { type ShouldBlockFn, useBlocker } from "@tanstack/react-router";
import { ConfirmDialog } from "./confirm-dialog.tsx";

/** Allows the redirect to login, since a logged-out user can't save. */
const shouldBlockFn: ShouldBlockFn = ({ current, next }) =>
  next.pathname !== current.pathname && next.pathname !== "/login";

export function UnsavedChangesGuard({ changed }: { changed: readonly string[] }) {
  const { status, proceed, reset } = useBlocker({ shouldBlockFn, withResolver: true });
  return (
    <ConfirmDialog
      open={status === "blocked"}
      onClose={() => reset?.()}
      title="Leave without saving?"
      action="Leave"
      onConfirm={async () => proceed?.()}
    >
      <p>If you leave, you'll lose these unsaved changes: {changed.join(", ")}.</p>
    </ConfirmDialog>
  );
}
