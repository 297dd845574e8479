/** Prompts before navigating away or closing the window with unsaved changes. */
import { type ShouldBlockFn, useBlocker } from "@tanstack/react-router";
import { Confirm } from "./confirm.tsx";

/** Allows the redirect to login, since a logged-out user can't save. */
const shouldBlockFn: ShouldBlockFn = ({ current, next }) =>
  next.pathname !== current.pathname && next.pathname !== "/login";

export function Unsaved({ changed }: { changed: readonly string[] }) {
  const { status, proceed, reset } = useBlocker({ shouldBlockFn, withResolver: true });
  return (
    <Confirm
      open={status === "blocked"}
      onClose={() => reset?.()}
      title="Leave without saving?"
      action="Leave"
      run={async () => proceed?.()}
    >
      <p>If you leave, you'll lose these unsaved changes: {changed.join(", ")}.</p>
    </Confirm>
  );
}
