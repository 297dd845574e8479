/** Asks for Twilio's credentials, then for a number. Nothing is saved until both are checked. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { PasswordField } from "../../ui/password-field.tsx";
import { NumberForm } from "./number-form.tsx";

interface Props {
  saved: Schemas["TwilioStatus"];
  onConnect: (body: Schemas["ConnectTwilio"]) => Promise<void>;
  onCancel: () => void;
}

export function TwilioForm({ saved, onConnect, onCancel }: Props) {
  const [sid, setSid] = useState(saved.account_sid ?? "");
  const [token, setToken] = useState("");

  const credentials = { account_sid: sid, ...(token !== "" && { auth_token: token }) };
  const list = useMutation({ mutationFn: () => listNumbers(credentials) });

  const hasSavedToken = sid.trim() === saved.account_sid;
  const errors = {
    account_sid: validateRequired(sid, "Enter your account SID."),
    auth_token: hasSavedToken ? undefined : validateRequired(token, "Enter your auth token."),
  };
  const { form, field, formError } = useForm(errors, list.error, list.mutate);

  if (list.data) {
    return (
      <NumberForm
        credentials={credentials}
        numbers={list.data}
        current={saved.phone_number}
        onConnect={(choice) => onConnect({ credentials, ...choice })}
        onBack={list.reset}
      />
    );
  }

  return (
    <form className="stack" {...form}>
      <p>
        You'll need a paid account with a phone number. Copy these from Account Info in the{" "}
        <a href="https://console.twilio.com" target="_blank" rel="noreferrer">
          Twilio Console
        </a>
        .
      </p>
      <TextField
        label="Account SID"
        hint="Starts with AC."
        required
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        {...field("account_sid", sid, setSid)}
      />
      <PasswordField
        label="Auth token"
        hint={
          hasSavedToken
            ? "Leave this empty to keep the saved token."
            : "It's saved on your server and never shown again."
        }
        required={!hasSavedToken}
        autoComplete="new-password"
        {...field("auth_token", token, setToken)}
      />
      {formError && <Notice kind="bad">{formError}</Notice>}
      <div className="buttons">
        <Button variant="primary" type="submit" busy={list.isPending}>
          {list.isPending ? "Checking…" : "Find my numbers"}
        </Button>
        {saved.account_sid && (
          <Button variant="quiet" onClick={onCancel}>
            Cancel
          </Button>
        )}
      </div>
    </form>
  );
}

async function listNumbers(body: Schemas["TwilioCredentials"]) {
  const { numbers } = await unwrap(api.POST("/api/v1/connections/twilio/numbers", { body }));
  if (numbers.some(({ can_text }) => can_text)) {
    return numbers;
  }
  throw new Error("This account has no number that can text. Buy one in the Twilio Console, then try again.");
}
