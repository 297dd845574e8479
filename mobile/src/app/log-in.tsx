import { Problem } from "@deskbell/core/api/problem.ts";
import { Redirect } from "expo-router";
import { useState } from "react";
import { type Credentials, logIn } from "../account/log-in.ts";
import { useLogin } from "../account/provider.tsx";
import { Scanner } from "../account/scanner.tsx";
import { Button } from "../ui/button.tsx";
import { Field } from "../ui/field.tsx";
import { ErrorNotice, Notice } from "../ui/notice.tsx";
import { Header, Page, Screen } from "../ui/screen.tsx";

const EXPIRED =
  "Your login has expired, and notifications have stopped. Log in again. Your drafts and unsent replies are saved.";

export default function LogInScreen() {
  const { login, setLogin } = useLogin();
  const [form, setForm] = useState<Credentials>({
    address: login?.account.origin.replace("https://", "") ?? "",
    email: login?.account.email ?? "",
    password: "",
    code: "",
  });
  const [needsCode, setNeedsCode] = useState(false);
  const [isScanning, setScanning] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<unknown>();

  if (login?.status === "active") {
    return <Redirect href="/" />;
  }

  const submit = async () => {
    if (isBusy) {
      return;
    }

    setBusy(true);
    setError(undefined);
    try {
      setLogin({ account: await logIn(form), status: "active" });
    } catch (error) {
      if (Problem.is(error, "code_required") && !needsCode) {
        setNeedsCode(true);
      } else {
        setError(error);
      }
    } finally {
      setBusy(false);
    }
  };

  const bind = (name: keyof Credentials) => ({
    value: form[name],
    onChangeText: (text: string) => setForm((form) => ({ ...form, [name]: text })),
  });

  const onScan = (text: string) => {
    setScanning(false);
    bind("address").onChangeText(/^https:\/\/([^/?#]+)/i.exec(text)?.[1] ?? text);
  };

  return (
    <Screen>
      <Header title="Deskbell" />
      <Page>
        {login?.status === "expired" && <Notice tone="warning" text={EXPIRED} />}
        <Field label="Server address" placeholder="desk.example.com" inputMode="url" {...bind("address")} />
        {isScanning && <Scanner onScan={onScan} />}
        <Button
          icon="camera"
          label={isScanning ? "Stop scanning" : "Scan QR code"}
          onPress={() => setScanning(!isScanning)}
        />
        <Field label="Email" inputMode="email" autoComplete="username" {...bind("email")} />
        <Field
          label="Password"
          secureTextEntry
          autoComplete="current-password"
          onSubmitEditing={submit}
          {...bind("password")}
        />
        {needsCode && (
          <Field
            label="Authenticator or recovery code"
            autoFocus
            autoComplete="one-time-code"
            onSubmitEditing={submit}
            {...bind("code")}
          />
        )}
        <ErrorNotice error={error} />
        <Button variant="primary" label="Log in" busy={isBusy} onPress={submit} />
      </Page>
    </Screen>
  );
}
