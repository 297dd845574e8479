/** Shown to users with no linked recipient, who can't have shifts or time off. */
import { Link } from "@tanstack/react-router";
import { useMe } from "../../app/session.ts";
import { Notice } from "../../ui/notice.tsx";

export function UnlinkedAccountNotice({ onNavigate }: { onNavigate: () => void }) {
  return (
    <Notice kind="warning">
      <p>
        Your account isn't linked to a phone number.{" "}
        {useMe().role === "admin" ? (
          <>
            Add or edit your number under{" "}
            <Link to="/notifications" hash="people" onClick={onNavigate}>
              Recipients
            </Link>
            , then select your name under “Linked account.”
          </>
        ) : (
          "Ask an administrator to link your number."
        )}
      </p>
    </Notice>
  );
}
