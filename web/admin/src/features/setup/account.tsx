/** Creates the first account and names the business. Requires the setup code from the server log. */

import { useMutation, useQuery } from "@tanstack/react-query";
import { Link, useLocation } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { api } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { queries } from "../../app/queries.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { mailAddress, needed, newPassword, PASSWORD_HINT, useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { PasswordField } from "../../ui/password-field.tsx";
import { countryOf } from "../business/countries.ts";
import { CountryField } from "../business/country-field.tsx";
import { ownTimeZone } from "../business/time-zones.ts";
import { ZoneField } from "../business/zone-field.tsx";
import { setupQuery } from "./entry.ts";
import styles from "./page.module.css";
import { codeIn } from "./steps.ts";

/** Must match the server's default. */
const UNNAMED = "Deskbell";

interface Form {
  business_name: string;
  name: string;
  email: string;
  password: string;
}

function here(): { time_zone: string; country: string | null } {
  const time_zone = ownTimeZone();
  return { time_zone, country: countryOf(time_zone, navigator.languages) };
}

export function Account({ onDone }: { onDone: () => void }) {
  const codeInAddress = codeIn(useLocation().hash);
  const { data: setup } = useQuery(setupQuery);
  const [code, setCode] = useState(codeInAddress);
  const [form, setForm] = useState<Form>({
    business_name: setup && setup.business_name !== UNNAMED ? setup.business_name : "",
    name: "",
    email: "",
    password: "",
  });
  const [place, setPlace] = useState(here);
  const begin = useMutation({
    mutationFn: () =>
      api.POST("/api/v1/setup", {
        body: {
          code: codeIn(code),
          business_name: form.business_name.trim(),
          ...place,
          name: form.name.trim(),
          email: form.email.trim(),
          password: form.password,
        },
      }),
    onSuccess: () => {
      queries.clear();
      onDone();
    },
  });
  // Opening the setup link from this page only changes the hash, without a reload.
  const { reset } = begin;
  useEffect(() => {
    if (codeInAddress === "") return;
    setCode(codeInAddress);
    reset();
  }, [codeInAddress, reset]);
  const { error } = begin;
  const isWrongCode = Problem.is(error, "wrong_setup_code");
  const { form: checked, errorOf, trouble } = useForm(faults(form, code), error, begin.mutate);
  const field = (name: keyof Form) => ({
    value: form[name],
    error: errorOf(name),
    required: true,
    onChange: ({ target }: { target: { value: string } }) => setForm({ ...form, [name]: target.value }),
  });
  return (
    <form className={styles.step} {...checked}>
      {trouble && !isWrongCode && (
        <Notice kind="bad">
          <p>{trouble}</p>
          {Problem.is(error, "setup_done") && <Link to="/login">Go to the login page</Link>}
        </Notice>
      )}
      {(codeInAddress === "" || isWrongCode) && (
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
      <ZoneField zone={place.time_zone} onChange={(time_zone) => setPlace({ ...place, time_zone })} />
      <CountryField
        country={place.country}
        error={errorOf("country")}
        onChange={(country) => setPlace({ ...place, country })}
      />
      <div className={styles.actions}>
        <Button look="primary" type="submit" busy={begin.isPending}>
          {begin.isPending ? "Creating your account…" : "Continue"}
        </Button>
      </div>
    </form>
  );
}

function faults({ business_name, name, email, password }: Form, code: string) {
  return {
    code: needed(codeIn(code), "Enter the setup code to confirm this is your server."),
    business_name: needed(business_name, "Enter your business name."),
    name: needed(name, "Enter your name."),
    email: mailAddress(email),
    password: newPassword(password),
    country: undefined,
  };
}
