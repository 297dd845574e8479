/** Login with a password (plus a two-factor code, if enabled) or a passkey. */

import { useMutation } from "@tanstack/react-query";
import { useNavigate, useRouter, useSearch } from "@tanstack/react-router";
import { useState } from "react";
import { Problem } from "../../api/problem.ts";
import { Kept } from "../../app/kept.ts";
import { queries } from "../../app/queries.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { mailAddress, needed, ownPassword, useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import styles from "./page.module.css";
import { havePasskeys, logInWithPasskey, PasskeyCancelled } from "./passkey.ts";
import { logIn } from "./password.ts";

export function LoginPage() {
  const [email, setEmail] = useState("");
  const [password, setPassword] = useState("");
  const [code, setCode] = useState("");
  const [step, setStep] = useState<"password" | "code">("password");
  const enter = useEnter();

  const withPassword = useMutation({
    mutationFn: () => logIn({ email, password, ...(step === "code" && { code }) }),
    onSuccess: enter,
    onError: (error) => {
      if (Problem.is(error, "code_required")) setStep("code");
    },
  });
  const withPasskey = useMutation({ mutationFn: logInWithPasskey, onSuccess: enter });

  const faults = {
    email: mailAddress(email),
    password: ownPassword(password),
    code: step === "code" ? needed(code, "Enter the code.") : undefined,
  };
  const { form, errorOf, trouble } = useForm(
    faults,
    failure(withPassword.error) ?? failure(withPasskey.error),
    () => {
      withPasskey.reset();
      withPassword.mutate();
    },
  );

  return (
    <main className={styles.page}>
      <form className={styles.form} {...form}>
        <img src="/icon.svg" alt="" width="40" height="40" />
        <h1>{step === "code" ? "Two-factor authentication" : "Log in to Deskbell"}</h1>
        {new Kept("deskbell:answer:", (answer) => answer).all().size > 0 && (
          <Notice kind="warning">
            This device has an unsent reply. We'll send it when the person who wrote it logs in.
          </Notice>
        )}
        {trouble && <Notice kind="bad">{trouble}</Notice>}
        {step === "password" ? (
          <>
            <TextField
              label="Email"
              type="email"
              autoComplete="username"
              inputMode="email"
              required
              value={email}
              error={errorOf("email")}
              onChange={(event) => setEmail(event.target.value)}
            />
            <TextField
              label="Password"
              type="password"
              autoComplete="current-password"
              required
              value={password}
              error={errorOf("password")}
              onChange={(event) => setPassword(event.target.value)}
            />
          </>
        ) : (
          <TextField
            label="Code"
            hint="Enter the 6-digit code from your authenticator app, or a recovery code."
            autoComplete="one-time-code"
            required
            autoFocus
            value={code}
            error={errorOf("code")}
            onChange={(event) => setCode(event.target.value)}
          />
        )}
        <div className={styles.buttons}>
          <Button look="primary" type="submit" busy={withPassword.isPending}>
            {withPassword.isPending ? "Logging in…" : "Log in"}
          </Button>
          {step === "code" ? (
            <Button
              look="quiet"
              onClick={() => {
                setStep("password");
                setCode("");
                withPassword.reset();
              }}
            >
              Back
            </Button>
          ) : (
            havePasskeys() && (
              <Button look="quiet" busy={withPasskey.isPending} onClick={() => withPasskey.mutate()}>
                Log in with a passkey
              </Button>
            )
          )}
        </div>
        <small>Forgot your password? Ask an administrator for a reset link.</small>
      </form>
    </main>
  );
}

/** Redirects to `next` if it's a local path. */
function useEnter(): () => Promise<void> {
  const navigate = useNavigate();
  const router = useRouter();
  const { next } = useSearch({ from: "/login" });
  return async () => {
    queries.clear();
    if (next?.startsWith("/") && !next.startsWith("//")) router.history.push(next);
    else await navigate({ to: "/inbox" });
  };
}

function failure(error: Error | null): Error | null {
  return Problem.is(error, "code_required") || error instanceof PasskeyCancelled ? null : error;
}
