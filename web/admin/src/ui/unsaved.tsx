/** Asks before changes that are not saved are left behind: for another page, or by closing the window. */
import { type ShouldBlockFn, useBlocker } from "@tanstack/react-router";
import { Confirm } from "./confirm.tsx";

/** Whoever was logged out can save nothing any more. */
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
