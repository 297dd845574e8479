/** Creates the first account and names the business. Requires the setup code from the server log. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { useMutation, useQuery } from "@tanstack/react-query";
import { Link, useLocation } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { api } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { browserTimeZone } from "../../time/zones.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import {
  PASSWORD_HINT,
  useForm,
  validateEmail,
  validateNewPassword,
  validateRequired,
} from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { PasswordField } from "../../ui/password-field.tsx";
import { guessCountry } from "../business/countries.ts";
import { CountryField } from "../business/country-field.tsx";
import { TimeZoneField } from "../business/time-zone-field.tsx";
import styles from "./page.module.css";
import { setupQuery } from "./route-guards.ts";
import { parseSetupCode } from "./steps.ts";

/** Must match the server's default. */
const DEFAULT_BUSINESS_NAME = "Deskbell";

interface Form {
  business_name: string;
  name: string;
  email: string;
  password: string;
}

function detectRegion(): { time_zone: string; country: string | null } {
  const time_zone = browserTimeZone();
  return { time_zone, country: guessCountry(time_zone, navigator.languages) };
}

export function AccountStep({ onDone }: { onDone: () => void }) {
  const codeFromUrl = parseSetupCode(useLocation().hash);
  const { data: setup } = useQuery(setupQuery);
  const [code, setCode] = useState(codeFromUrl);
  const [form, setForm] = useState<Form>({
    business_name: setup && setup.business_name !== DEFAULT_BUSINESS_NAME ? setup.business_name : "",
    name: "",
    email: "",
    password: "",
  });
  const [region, setRegion] = useState(detectRegion);

  const createAccount = useMutation({
    mutationFn: () =>
      api.POST("/api/v1/setup", {
        body: {
          code: parseSetupCode(code),
          business_name: form.business_name.trim(),
          ...region,
          name: form.name.trim(),
          email: form.email.trim(),
          password: form.password,
        },
      }),
    onSuccess: () => {
      queryClient.clear();
      onDone();
    },
  });

  // Opening the setup link from this page only changes the hash, without a reload.
  const { reset } = createAccount;
  useEffect(() => {
    if (codeFromUrl === "") {
      return;
    }
    setCode(codeFromUrl);
    reset();
  }, [codeFromUrl, reset]);

  const { error } = createAccount;
  const isWrongCode = Problem.is(error, "wrong_setup_code");
  const { form: formProps, errorOf, formError } = useForm(validate(form, code), error, createAccount.mutate);
  const field = (name: keyof Form) => ({
    value: form[name],
    error: errorOf(name),
    required: true,
    onChange: ({ target }: { target: { value: string } }) => setForm({ ...form, [name]: target.value }),
  });

  return (
    <form className={styles.step} {...formProps}>
      {formError && !isWrongCode && (
        <Notice kind="bad">
          <p>{formError}</p>
          {Problem.is(error, "setup_done") && <Link to="/login">Go to the login page</Link>}
        </Notice>
      )}
      {(codeFromUrl === "" || isWrongCode) && (
        <TextField
          label="Setup code"
          hint="Find the setup link in the server's startup log. The code comes after /setup#."
          autoComplete="off"
          spellCheck={false}
          required
          value={code}
          error={
            isWrongCode
              ? "That code isn't valid. It changes each time the server starts, so use the latest one in the log."
              : errorOf("code")
          }
          onChange={({ target }) => {
            setCode(target.value);
          }}
        />
      )}
      <TextField
        label="Business name"
        hint="Appears at the start of every text."
        autoComplete="organization"
        maxLength={60}
        {...field("business_name")}
      />
      <TextField
        label="Your name"
        hint="Customers see this name when you reply."
        autoComplete="name"
        maxLength={100}
        {...field("name")}
      />
      <TextField
        label="Email"
        hint="You'll use this to log in. No confirmation email is sent."
        type="email"
        inputMode="email"
        autoComplete="username"
        {...field("email")}
      />
      <PasswordField
        label="Password"
        hint={PASSWORD_HINT}
        autoComplete="new-password"
        {...field("password")}
      />
      <TimeZoneField zone={region.time_zone} onChange={(time_zone) => setRegion({ ...region, time_zone })} />
      <CountryField
        country={region.country}
        error={errorOf("country")}
        onChange={(country) => setRegion({ ...region, country })}
      />
      <div className={styles.actions}>
        <Button variant="primary" type="submit" busy={createAccount.isPending}>
          {createAccount.isPending ? "Creating your account…" : "Continue"}
        </Button>
      </div>
    </form>
  );
}

function validate({ business_name, name, email, password }: Form, code: string) {
  return {
    code: validateRequired(parseSetupCode(code), "Enter the setup code to confirm this is your server."),
    business_name: validateRequired(business_name, "Enter your business name."),
    name: validateRequired(name, "Enter your name."),
    email: validateEmail(email),
    password: validateNewPassword(password),
    country: undefined,
  };
}
