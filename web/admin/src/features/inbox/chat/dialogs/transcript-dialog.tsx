/** Emails a chat transcript to one address. */

import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { api } from "../../../../api/client.ts";
import { Dialog, FormActions } from "../../../../ui/dialog.tsx";
import { TextField } from "../../../../ui/field.tsx";
import { useForm, validateEmail } from "../../../../ui/form.ts";
import { Notice } from "../../../../ui/notice.tsx";
import { toast } from "../../../../ui/toast.tsx";
import styles from "../details/customer-details.module.css";
import type { ChatDialogProps } from "./lazy-dialogs.tsx";

export function TranscriptDialog({ conversation: { id, email }, onClose }: ChatDialogProps) {
  const queries = useQueryClient();
  const [input, setInput] = useState(email ?? "");

  const { mutate, error, isPending } = useMutation({
    mutationFn: (address: string) =>
      api.POST("/api/v1/conversations/{id}/transcript", {
        params: { path: { id } },
        body: { address },
        // The response has no body.
        parseAs: "text",
      }),
    onSuccess: (_, address) => {
      void queries.invalidateQueries({ queryKey: ["timeline", id] });
      toast({ title: `Sending transcript to ${address}` });
      onClose();
    },
  });

  const errors = { address: validateEmail(input) };
  const { form, field, formError } = useForm(errors, error, () => mutate(input.trim()));

  return (
    <Dialog open onClose={onClose} title="Email transcript">
      <form className={styles.form} {...form}>
        <TextField
          label="To"
          hint="Includes messages and customer details, but not notes or attachments."
          inputMode="email"
          required
          {...field("address", input, setInput)}
        />
        {formError && <Notice kind="bad">{formError}</Notice>}
        <FormActions submitLabel="Send" busy={isPending} onCancel={onClose} />
      </form>
    </Dialog>
  );
}
