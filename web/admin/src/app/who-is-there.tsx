/** Lazy-loads and shows the reauthentication dialog when a request needs it. */
import { lazy } from "react";
import { useQuestion } from "../api/presence.ts";
import { Late, part } from "../ui/part.tsx";

const IdentityDialog = lazy(
  part(async () => ({ default: (await import("./identity-dialog.tsx")).IdentityDialog })),
);

export function WhoIsThere() {
  const question = useQuestion();
  return (
    question && (
      <Late onMissing={() => question.answer(false)}>
        <IdentityDialog question={question} />
      </Late>
    )
  );
}
