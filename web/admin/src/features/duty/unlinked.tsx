/** For a user who is linked to no recipient, and so can have no turn and no absence. */
import { Link } from "@tanstack/react-router";
import { useMe } from "../../app/session.ts";
import { Notice } from "../../ui/notice.tsx";

export function Unlinked({ onLeave }: { onLeave: () => void }) {
  return (
    <Notice kind="warning">
      <p>
        None of the numbers that get texts is linked to you.{" "}
        {useMe().role === "admin" ? (
          <>
            Add or edit yours under{" "}
            <Link to="/notifications" hash="people" onClick={onLeave}>
              Who gets a text
            </Link>
            , and choose your account there.
          </>
        ) : (
          "Ask an administrator to link your number."
        )}
      </p>
    </Notice>
  );
}
