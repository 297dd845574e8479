/**
 * Landing page for invitation and password reset links. The token is in the URL fragment, which keeps it out of server
 * logs.
 */

import { Problem } from "@deskbell/core/api/problem.ts";
import type { InvitationDetails } from "@deskbell/core/api/types.ts";
import { useMutation, useQuery } from "@tanstack/react-query";
import { Link, useLocation, useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { Button } from "../../ui/button.tsx";
import { EmptyState } from "../../ui/empty-state.tsx";
import { TextField } from "../../ui/field.tsx";
import { PASSWORD_HINT, useForm, validateNewPassword, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { PasswordField } from "../../ui/password-field.tsx";
import { Spinner } from "../../ui/spinner.tsx";
import styles from "../login/page.module.css";

export function InvitePage() {
  const token = useLocation().hash;
  const invitation = useQuery({
    queryKey: ["invited", token],
    queryFn: ({ signal }) => unwrap(api.POST("/api/v1/invitations/show", { body: { token }, signal })),
    enabled: token !== "",
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
  });

  if (invitation.data) {
    return (
      <main className={styles.page}>
        <AcceptForm invitation={invitation.data} token={token} />
      </main>
    );
  }
  if (token !== "" && !invitation.error) {
    return (
      <main className={styles.page}>
        <Spinner label="Checking link…" />
      </main>
    );
  }

  return (
    <main className={styles.page}>
      {invitation.error && Problem.is(invitation.error) && invitation.error.isTransient ? (
        <EmptyState title="Couldn't check this link" level={1}>
          <p>{invitation.error.message}</p>
          <Button onClick={() => void invitation.refetch()}>Try again</Button>
        </EmptyState>
      ) : (
        <InvalidLink error={invitation.error} />
      )}
    </main>
  );
}

/** Keyed by API error code. */
const INVALID_LINK_TITLES: Readonly<Record<string, string>> = {
  invitation_used: "This link has already been used",
  invitation_expired: "This link has expired",
};

function InvalidLink({ error }: { error: Error | null }) {
  const title = Problem.is(error) ? INVALID_LINK_TITLES[error.code] : undefined;
  return (
    <EmptyState title={title ?? "This link isn't valid"} level={1}>
      <p>{title ? "" : "It may be incomplete, expired, or revoked. "}Ask the sender for a new link.</p>
      <Link to="/login">Go to login</Link>
    </EmptyState>
  );
}

function isInvalidLink(error: Error | null): boolean {
  return Problem.is(error) && (error.status === 404 || error.status === 410);
}

function AcceptForm({ invitation, token }: { invitation: InvitationDetails; token: string }) {
  const navigate = useNavigate();
  const [name, setName] = useState(invitation.name);
  const [password, setPassword] = useState("");
  const isReset = invitation.purpose === "reset";

  const accept = useMutation({
    mutationFn: () =>
      api.POST("/api/v1/invitations/accept", { body: { token, password, ...(!isReset && { name }) } }),
    onSuccess: async () => {
      queryClient.clear();
      await navigate({ to: "/inbox", replace: true });
    },
  });

  const errors = {
    name: isReset ? undefined : validateRequired(name, "Enter your name."),
    password: validateNewPassword(password),
  };
  const { form, field, formError } = useForm(errors, accept.error, accept.mutate);

  if (isInvalidLink(accept.error)) {
    return <InvalidLink error={accept.error} />;
  }
  return (
    <form className={styles.form} {...form}>
      <img src="/icon.svg" alt="" width="40" height="40" />
      <div>
        <h1>{isReset ? "Set a new password" : `Join ${invitation.business_name}`}</h1>
        <p className={styles.text}>
          {isReset
            ? "This logs you out everywhere else, turns off two-factor authentication, removes your passkeys and API tokens, and revokes the chat links that were sent to you."
            : "Create your account to start replying to customers."}
        </p>
      </div>
      {formError && <Notice kind="bad">{formError}</Notice>}
      <TextField label="Email" type="email" autoComplete="username" readOnly value={invitation.email} />
      {!isReset && (
        <TextField
          label="Your name"
          hint="Customers see this name on your replies."
          autoComplete="name"
          required
          maxLength={100}
          {...field("name", name, setName)}
        />
      )}
      <PasswordField
        label="Password"
        hint={PASSWORD_HINT}
        autoComplete="new-password"
        required
        {...field("password", password, setPassword)}
      />
      <Button variant="primary" type="submit" busy={accept.isPending}>
        {isReset ? "Set password and log in" : "Join"}
      </Button>
    </form>
  );
}
