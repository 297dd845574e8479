/** Saves an SMTP account once its server accepts a test email. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { PasswordField } from "../../ui/password-field.tsx";
import { toast } from "../../ui/toast.tsx";
import { refetchAll, waitForRestart } from "./restart.ts";

/** Some hosting providers block 465. */
const DEFAULT_PORT = 587;
const PORT_MAX = 65_535;

interface Props {
  saved: Schemas["EmailStatus"]["account"];
  onSaved: (() => void) | undefined;
  onClose: () => void;
}

export function EmailForm({ saved, onSaved, onClose }: Props) {
  const me = useMe();
  const [host, setHost] = useState(saved?.host ?? "");
  const [portText, setPortText] = useState(String(saved?.port ?? DEFAULT_PORT));
  const [username, setUsername] = useState(saved?.username ?? "");
  const [password, setPassword] = useState("");
  const [from, setFrom] = useState(saved?.from ?? me.email);
  const port = Number(portText);

  const connect = useMutation({
    mutationFn: () => {
      const body = { host, port, username, from, ...(password !== "" && { password }) };
      return waitForRestart(unwrap(api.PUT("/api/v1/connections/email", { body })));
    },
    onSuccess: async () => {
      await refetchAll();
      onSaved?.();
      toast({ title: "Email is connected", text: `We sent a test to ${me.email}.` });
      onClose();
    },
  });

  const hasSavedPassword = host === saved?.host && port === saved.port && username === saved.username;
  const isValidPort = Number.isInteger(port) && port > 0 && port <= PORT_MAX;
  const errors = {
    host: validateRequired(host, "Enter your provider's SMTP server."),
    port: isValidPort ? undefined : `Enter a port, such as ${DEFAULT_PORT}.`,
    username: validateRequired(username, "Enter the username."),
    password: hasSavedPassword ? undefined : validateRequired(password, "Enter the password."),
    from: validateRequired(from, "Enter the address to send from."),
  };
  const { form, field, formError } = useForm(errors, connect.error, connect.mutate);

  const exact = { required: true, autoComplete: "off", autoCapitalize: "none", spellCheck: false };
  return (
    <form className="stack" {...form}>
      <TextField
        label="SMTP server"
        hint="For Gmail, use smtp.gmail.com."
        inputMode="url"
        {...exact}
        {...field("host", host, setHost)}
      />
      <TextField label="Port" inputMode="numeric" {...exact} {...field("port", portText, setPortText)} />
      <TextField
        label="Username"
        hint="Usually your full email address."
        {...exact}
        {...field("username", username, setUsername)}
      />
      <PasswordField
        label="SMTP password"
        hint={
          hasSavedPassword
            ? "Leave this empty to keep the saved password."
            : "Gmail and many others require an app password."
        }
        required={!hasSavedPassword}
        autoComplete="new-password"
        {...field("password", password, setPassword)}
      />
      <TextField label="Sender address" inputMode="email" {...exact} {...field("from", from, setFrom)} />
      {formError && <Notice kind="bad">{formError}</Notice>}
      <div className="buttons">
        <Button variant="primary" type="submit" busy={connect.isPending}>
          {connect.isPending ? "Testing…" : "Test and save"}
        </Button>
        <Button variant="quiet" onClick={onClose}>
          Cancel
        </Button>
      </div>
    </form>
  );
}
