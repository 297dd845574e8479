/**
 * Landing page for invitation and password reset links. The token is in the URL fragment, which keeps it out of server
 * logs.
 */

import { useMutation, useQuery } from "@tanstack/react-query";
import { Link, useLocation, useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { api, the } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import type { Invited } from "../../api/types.ts";
import { queries } from "../../app/queries.ts";
import { Button } from "../../ui/button.tsx";
import { Empty } from "../../ui/empty.tsx";
import { TextField } from "../../ui/field.tsx";
import { needed, newPassword, PASSWORD_HINT, useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { PasswordField } from "../../ui/password-field.tsx";
import { Spinner } from "../../ui/spinner.tsx";
import styles from "../session/page.module.css";

export function InvitePage() {
  const token = useLocation().hash;
  const invited = useQuery({
    queryKey: ["invited", token],
    queryFn: ({ signal }) => the(api.POST("/api/v1/invitations/show", { body: { token }, signal })),
    enabled: token !== "",
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
  });
  if (invited.data)
    return (
      <main className={styles.page}>
        <Accept invited={invited.data} token={token} />
      </main>
    );
  if (token !== "" && !invited.error)
    return (
      <main className={styles.page}>
        <Spinner label="Checking link…" />
      </main>
    );
  return (
    <main className={styles.page}>
      {invited.error && Problem.is(invited.error) && invited.error.isPassing ? (
        <Empty title="Couldn't check this link" level={1}>
          <p>{invited.error.message}</p>
          <Button onClick={() => void invited.refetch()}>Try again</Button>
        </Empty>
      ) : (
        <Gone error={invited.error} />
      )}
    </main>
  );
}

/** Keyed by API error code. */
const GONE: Readonly<Record<string, string>> = {
  invitation_used: "This link has already been used",
  invitation_expired: "This link has expired",
};

function Gone({ error }: { error: Error | null }) {
  const told = Problem.is(error) ? GONE[error.code] : undefined;
  return (
    <Empty title={told ?? "This link isn't valid"} level={1}>
      <p>{told ? "" : "It may be incomplete, expired, or revoked. "}Ask the sender for a new link.</p>
      <Link to="/login">Go to login</Link>
    </Empty>
  );
}

function isGone(error: Error | null): boolean {
  return Problem.is(error) && (error.status === 404 || error.status === 410);
}

function Accept({ invited, token }: { invited: Invited; token: string }) {
  const navigate = useNavigate();
  const [name, setName] = useState(invited.name);
  const [password, setPassword] = useState("");
  const isReset = invited.purpose === "reset";
  const accept = useMutation({
    mutationFn: () =>
      api.POST("/api/v1/invitations/accept", { body: { token, password, ...(!isReset && { name }) } }),
    onSuccess: async () => {
      queries.clear();
      await navigate({ to: "/inbox", replace: true });
    },
  });
  const faults = {
    name: isReset ? undefined : needed(name, "Enter your name."),
    password: newPassword(password),
  };
  const { form, errorOf, trouble } = useForm(faults, accept.error, accept.mutate);
  if (isGone(accept.error)) return <Gone error={accept.error} />;
  return (
    <form className={styles.form} {...form}>
      <img src="/icon.svg" alt="" width="40" height="40" />
      <div>
        <h1>{isReset ? "Set a new password" : `Join ${invited.business_name}`}</h1>
        <p className={styles.text}>
          {isReset
            ? "This logs you out everywhere else, turns off two-factor authentication, and removes your passkeys. You can set them up again in your profile."
            : "Create your account to start replying to customers."}
        </p>
      </div>
      {trouble && <Notice kind="bad">{trouble}</Notice>}
      <TextField label="Email" type="email" autoComplete="username" readOnly value={invited.email} />
      {!isReset && (
        <TextField
          label="Your name"
          hint="Customers see this name on your replies."
          autoComplete="name"
          required
          maxLength={100}
          value={name}
          error={errorOf("name")}
          onChange={(event) => setName(event.target.value)}
        />
      )}
      <PasswordField
        label="Password"
        hint={PASSWORD_HINT}
        autoComplete="new-password"
        required
        value={password}
        error={errorOf("password")}
        onChange={(event) => setPassword(event.target.value)}
      />
      <Button look="primary" type="submit" busy={accept.isPending}>
        {isReset ? "Set password and log in" : "Join"}
      </Button>
    </form>
  );
}
