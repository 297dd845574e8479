/** Emails a chat transcript to one address. */
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { api } from "../../../api/client.ts";
import type { Conversation } from "../../../api/types.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog, DialogActions } from "../../../ui/dialog.tsx";
import { TextField } from "../../../ui/field.tsx";
import { mailAddress, useForm } from "../../../ui/form.ts";
import { Notice } from "../../../ui/notice.tsx";
import { toast } from "../../../ui/toast.tsx";
import styles from "./customer.module.css";

interface Props {
  conversation: Conversation;
  onClose: () => void;
}

export function MailDialog({ conversation: { id, email }, onClose }: Props) {
  const queries = useQueryClient();
  const [typed, setTyped] = useState(email ?? "");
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
  const faults = { address: mailAddress(typed) };
  const { form, errorOf, trouble } = useForm(faults, error, () => mutate(typed.trim()));
  return (
    <Dialog open onOpenChange={onClose} title="Email transcript">
      <form className={styles.form} {...form}>
        <TextField
          label="To"
          hint="Includes messages and customer details, but not notes or attachments."
          inputMode="email"
          required
          value={typed}
          error={errorOf("address")}
          onChange={({ target }) => setTyped(target.value)}
        />
        {trouble && <Notice kind="bad">{trouble}</Notice>}
        <DialogActions>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" type="submit" busy={isPending}>
            Send
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
