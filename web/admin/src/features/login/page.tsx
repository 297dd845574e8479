/** Login with a password (plus a two-factor code, if enabled) or a passkey. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { useMutation, useQuery } from "@tanstack/react-query";
import { Link, useNavigate, useRouter, useSearch } from "@tanstack/react-router";
import { useState } from "react";
import { LocalStore } from "../../app/local-store.ts";
import { queryClient } from "../../app/query-client.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateCurrentPassword, validateEmail, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { setupQuery } from "../setup/route-guards.ts";
import styles from "./page.module.css";
import { logInWithPasskey, PasskeyCanceled, supportsPasskeys } from "./passkey.ts";
import { logIn } from "./password.ts";

export function LoginPage() {
  const [email, setEmail] = useState("");
  const [password, setPassword] = useState("");
  const [code, setCode] = useState("");
  const [step, setStep] = useState<"password" | "code">("password");
  const redirectAfterLogin = useRedirectAfterLogin();

  const passwordLogin = useMutation({
    mutationFn: () => logIn({ email, password, ...(step === "code" && { code }) }),
    onSuccess: redirectAfterLogin,
    onError: (error) => {
      if (Problem.is(error, "code_required")) {
        setStep("code");
      }
    },
  });
  const passkeyLogin = useMutation({ mutationFn: logInWithPasskey, onSuccess: redirectAfterLogin });

  const errors = {
    email: validateEmail(email),
    password: validateCurrentPassword(password),
    code: step === "code" ? validateRequired(code, "Enter the code.") : undefined,
  };
  const { form, field, formError } = useForm(
    errors,
    displayableError(passwordLogin.error) ?? displayableError(passkeyLogin.error),
    () => {
      passkeyLogin.reset();
      passwordLogin.mutate();
    },
  );

  return (
    <main className={styles.page}>
      <form className={styles.form} {...form}>
        <img src="/icon.svg" alt="" width="40" height="40" />
        <h1>{step === "code" ? "Two-factor authentication" : "Log in to Deskbell"}</h1>
        {new LocalStore("deskbell:answer:", (reply) => reply).all().size > 0 && (
          <Notice kind="warning">
            This device has an unsent reply. We'll send it when the person who wrote it logs in.
          </Notice>
        )}
        {formError && <Notice kind="bad">{formError}</Notice>}
        {step === "password" ? (
          <>
            <TextField
              label="Email"
              type="email"
              autoComplete="username"
              inputMode="email"
              required
              {...field("email", email, setEmail)}
            />
            <TextField
              label="Password"
              type="password"
              autoComplete="current-password"
              required
              {...field("password", password, setPassword)}
            />
          </>
        ) : (
          <TextField
            label="Code"
            hint="Enter the 6-digit code from your authenticator app, or a recovery code."
            autoComplete="one-time-code"
            required
            autoFocus
            {...field("code", code, setCode)}
          />
        )}
        <div className={styles.buttons}>
          <Button variant="primary" type="submit" busy={passwordLogin.isPending}>
            {passwordLogin.isPending ? "Logging in…" : "Log in"}
          </Button>
          {step === "code" ? (
            <Button
              variant="quiet"
              onClick={() => {
                setStep("password");
                setCode("");
                passwordLogin.reset();
              }}
            >
              Back
            </Button>
          ) : (
            supportsPasskeys() && (
              <Button variant="quiet" busy={passkeyLogin.isPending} onClick={() => passkeyLogin.mutate()}>
                Log in with a passkey
              </Button>
            )
          )}
        </div>
        {step === "code" ? (
          <small>
            Lost your authenticator app and recovery codes? Ask an administrator for a reset link.
          </small>
        ) : (
          <ForgotPasswordHint />
        )}
      </form>
    </main>
  );
}

function ForgotPasswordHint() {
  // The route has just loaded this.
  const { data: setup } = useQuery({ ...setupQuery, enabled: false });
  if (!setup?.can_email_resets) {
    return <small>Forgot your password? Ask an administrator for a reset link.</small>;
  }
  return <Link to="/forgot-password">Forgot password?</Link>;
}

/** Redirects to `next` if it's a local path. */
function useRedirectAfterLogin(): () => Promise<void> {
  const navigate = useNavigate();
  const router = useRouter();
  const { next } = useSearch({ from: "/login" });
  return async () => {
    queryClient.clear();
    if (next?.startsWith("/") && !next.startsWith("//")) {
      router.history.push(next);
    } else {
      await navigate({ to: "/inbox" });
    }
  };
}

function displayableError(error: Error | null): Error | null {
  return Problem.is(error, "code_required") || error instanceof PasskeyCanceled ? null : error;
}
