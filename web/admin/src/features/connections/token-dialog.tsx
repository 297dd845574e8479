/** Creates an API token and displays it once. */
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, the } from "../../api/client.ts";
import { Button } from "../../ui/button.tsx";
import { Choice } from "../../ui/choice.tsx";
import { CopyBox } from "../../ui/copy.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { needed, useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import styles from "./page.module.css";
import { readTokensAgain, type Token } from "./queries.ts";

const ROLES = [
  { id: "agent", label: "Agent", hint: "Can read and reply to chats on your behalf." },
  {
    id: "admin",
    label: "Administrator",
    hint: "Can also edit settings and recipients and export all data. Can't manage logins, tokens, or webhooks.",
  },
] as const;

const DAYS = [
  { id: "30", label: "30 days" },
  { id: "365", label: "1 year" },
  { id: "1095", label: "3 years" },
];

export function TokenDialog({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState("");
  const [role, setRole] = useState<Token["role"]>("agent");
  const [days, setDays] = useState("365");
  const make = useMutation({
    mutationFn: () => the(api.POST("/api/v1/tokens", { body: { name, role, days: Number(days) } })),
    onSuccess: () => void readTokensAgain(),
    gcTime: 0,
  });
  const faults = { name: needed(name, "Enter a token name.") };
  const { form, errorOf, trouble } = useForm(faults, make.error, () => make.mutate());
  const token = make.data?.token;
  return (
    <Dialog
      open
      sticky={token !== undefined || make.isPending}
      onOpenChange={onClose}
      title={token ? "Your API token" : "Create token"}
    >
      {token ? (
        <Made token={token} onDone={onClose} />
      ) : (
        <form className={styles.stack} {...form}>
          <TextField
            label="Name"
            hint="Where you'll use this token, such as “Our website.”"
            required
            maxLength={60}
            autoComplete="off"
            value={name}
            error={errorOf("name")}
            onChange={({ target }) => setName(target.value)}
          />
          <Choice label="Role" look="cards" options={ROLES} value={role} onChange={(id) => setRole(id)} />
          <Choice label="Expires after" options={DAYS} value={days} onChange={(id) => setDays(id)} />
          {trouble && <Notice kind="bad">{trouble}</Notice>}
          <DialogActions>
            <Button onClick={onClose}>Cancel</Button>
            <Button look="primary" type="submit" busy={make.isPending}>
              Create
            </Button>
          </DialogActions>
        </form>
      )}
    </Dialog>
  );
}

function Made({ token, onDone }: { token: string; onDone: () => void }) {
  const address = `${location.origin}/api/v1/conversations?needs_answer=true`;
  return (
    <>
      <p>
        <b>You won't see this token again.</b> Store it on your server. Never include it in a web page.
      </p>
      <CopyBox text={token} what="the token" />
      <p>To test it, list the chats that need a reply:</p>
      <CopyBox text={`curl -H "Authorization: Bearer ${token}" "${address}"`} what="the command" />
      <DialogActions>
        <Button look="primary" onClick={onDone}>
          Done
        </Button>
      </DialogActions>
    </>
  );
}
