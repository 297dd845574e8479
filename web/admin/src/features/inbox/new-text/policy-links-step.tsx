/** Asks for the links that carriers require, if setup skipped them. */
import { useMe } from "../../../app/session.ts";
import { FormActions } from "../../../ui/dialog.tsx";
import { useForm } from "../../../ui/form.ts";
import { usePolicyLinks } from "../../setup/use-policy-links.tsx";

export function PolicyLinksStep({ onCancel }: { onCancel: () => void }) {
  const isAdmin = useMe().role === "admin";
  const { fields, save, isSaving } = usePolicyLinks();
  const { form } = useForm({}, null, () => save());
  return (
    <form className="stack" {...form}>
      <p>
        Before you can text customers, carriers require links to your terms of service and privacy policy.
      </p>
      {isAdmin ? fields : <p>Ask an administrator to add them in Settings &gt; Replies.</p>}
      {isAdmin && <FormActions submitLabel="Continue" busy={isSaving} onCancel={onCancel} />}
    </form>
  );
}
