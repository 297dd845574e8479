/** Profile page: name, security, sessions, and browser preferences. */
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { useMe } from "../../app/session.ts";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { Section } from "../../ui/section.tsx";
import { toastError, toastSaved } from "../../ui/toast.tsx";
import { BrowserPreferences } from "./browser-preferences.tsx";
import { ChangePassword } from "./change-password.tsx";
import styles from "./page.module.css";
import { Passkeys } from "./passkeys.tsx";
import { refetchAccount } from "./refetch-account.ts";
import { Sessions } from "./sessions.tsx";
import { TwoFactor } from "./two-factor.tsx";

export function ProfilePage() {
  const me = useMe();
  const { name, isChanged, setName, save } = useName(me.name);
  const { form, field, errorOf, formError } = useForm(
    { name: validateRequired(name, "Enter your name.") },
    save.error,
    () => {
      if (isChanged && !save.isPending) {
        save.mutate({ from: me.name, to: name });
      }
    },
  );

  return (
    <main className="page">
      <PageHeader title="Profile" text={`Logged in as ${me.email}.`} />
      <form className="fill" {...form}>
        <div className="columns">
          <div>
            <Section title="About you" anchor="name">
              <div className={styles.narrow}>
                <TextField
                  label="Your name"
                  hint="Customers see this name on your replies."
                  autoComplete="name"
                  required
                  maxLength={100}
                  {...field("name", name, setName)}
                />
              </div>
            </Section>
            <Section title="Security" anchor="logging-in">
              <div className="lines">
                <ChangePassword me={me} />
                <TwoFactor me={me} />
              </div>
            </Section>
            <Passkeys />
            <Sessions />
          </div>
          <BrowserPreferences />
        </div>
        <SaveBar
          changed={isChanged ? ["Your name"] : []}
          validationError={errorOf("name") && "Enter a valid name before saving."}
          saving={save.isPending}
          saveError={formError && <Notice kind="bad">{formError}</Notice>}
          onDiscard={() => setName(null)}
        />
      </form>
    </main>
  );
}

async function rename(name: string): Promise<void> {
  await unwrap(api.PUT("/api/v1/me", { body: { name } }));
  await refetchAccount();
}

function useName(saved: string) {
  const [input, setInput] = useState<string | null>(null);

  const save = useMutation({
    mutationFn: ({ to }: { from: string; to: string }) => rename(to),
    onSuccess: (_, { from, to }) => {
      // Keep anything typed while the save was in flight.
      setInput((current) => (current === to ? null : current));
      toastSaved(() => void rename(from).catch((error) => toastError("Couldn't undo the change", error)));
    },
  });

  const setName = (name: string | null) => {
    setInput(name);
    if (save.isError) {
      save.reset();
    }
  };

  return { name: input ?? saved, isChanged: input !== null && input !== saved, setName, save };
}
