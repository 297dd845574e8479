/** Adds time off, then shows how it affects the schedule. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useState } from "react";
import { Dialog } from "../../ui/dialog.tsx";
import { AwayForm } from "./away-form.tsx";
import { Entered } from "./entered.tsx";
import { Unread } from "./unread.tsx";
import { useDuty } from "./use-duty.ts";

export default function AwayDialog({ onClose }: { onClose: () => void }) {
  const { known, error } = useDuty();
  const [added, setAdded] = useState<Schemas["AbsenceAdded"]>();
  return (
    <Dialog open onOpenChange={onClose} title="Time off">
      {!known && <Unread error={error} />}
      {known && !added && <AwayForm known={known} onAdded={setAdded} onClose={onClose} />}
      {known && added && <Entered known={known} added={added} onClose={onClose} />}
    </Dialog>
  );
}
