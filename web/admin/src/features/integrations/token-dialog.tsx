/** Creates an API token and displays it once. */

import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { Button } from "../../ui/button.tsx";
import { Checkbox } from "../../ui/checkbox.tsx";
import { CopyBox } from "../../ui/clipboard.tsx";
import { Dialog, DialogActions, FormActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { RadioGroup } from "../../ui/radio-group.tsx";
import { type ApiToken, refetchTokens } from "./queries.ts";

const ROLES = [
  { id: "agent", label: "Agent", hint: "Can read and reply to chats on your behalf." },
  {
    id: "admin",
    label: "Administrator",
    hint: "Can also edit settings and recipients and export all data. Can't manage logins, tokens, or webhooks.",
  },
] as const;

const EXPIRY_OPTIONS = [
  { id: "30", label: "30 days" },
  { id: "365", label: "1 year" },
  { id: "1095", label: "3 years" },
];

export function TokenDialog({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState("");
  const [role, setRole] = useState<ApiToken["role"]>("agent");
  const [readOnly, setReadOnly] = useState(false);
  const [automaticReplies, setAutomaticReplies] = useState(true);
  const [days, setDays] = useState("365");

  const create = useMutation({
    mutationFn: () =>
      unwrap(
        api.POST("/api/v1/tokens", {
          body: { name, role, read_only: readOnly, automatic_replies: automaticReplies, days: Number(days) },
        }),
      ),
    onSuccess: () => void refetchTokens(),
    gcTime: 0,
  });

  const errors = { name: validateRequired(name, "Enter a token name.") };
  const { form, field, formError } = useForm(errors, create.error, () => create.mutate());
  const token = create.data?.token;

  return (
    <Dialog
      open
      sticky={token !== undefined || create.isPending}
      onClose={onClose}
      title={token ? "Your API token" : "Create token"}
    >
      {token ? (
        <CreatedToken token={token} onDone={onClose} />
      ) : (
        <form className="stack" {...form}>
          <TextField
            label="Name"
            hint="Where you'll use this token, such as “Our website.”"
            required
            maxLength={60}
            autoComplete="off"
            {...field("name", name, setName)}
          />
          <RadioGroup
            label="Role"
            variant="cards"
            options={ROLES}
            value={role}
            onChange={(id) => setRole(id)}
          />
          <Checkbox
            label="Read-only"
            hint="Can see everything this role can, but can't reply or change anything."
            checked={readOnly}
            onChange={setReadOnly}
          />
          {!readOnly && (
            <Checkbox
              label="Replies are automatic"
              hint="Customers get them, but your team is still notified until a person replies."
              checked={automaticReplies}
              onChange={setAutomaticReplies}
            />
          )}
          <RadioGroup
            label="Expires after"
            options={EXPIRY_OPTIONS}
            value={days}
            onChange={(id) => setDays(id)}
          />
          {formError && <Notice kind="bad">{formError}</Notice>}
          <FormActions submitLabel="Create" busy={create.isPending} onCancel={onClose} />
        </form>
      )}
    </Dialog>
  );
}

function CreatedToken({ token, onDone }: { token: string; onDone: () => void }) {
  const url = `${location.origin}/api/v1/conversations?needs_answer=true`;
  return (
    <>
      <p>
        <b>You won't see this token again.</b> Store it on your server. Never include it in a web page.
      </p>
      <CopyBox text={token} subject="the token" />
      <p>To test it, list the chats that need a reply:</p>
      <CopyBox text={`curl -H "Authorization: Bearer ${token}" "${url}"`} subject="the command" />
      <DialogActions>
        <Button variant="primary" onClick={onDone}>
          Done
        </Button>
      </DialogActions>
    </>
  );
}
