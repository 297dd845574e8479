/** Profile page: name, security, sessions, and browser preferences. */
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, the } from "../../api/client.ts";
import { useMe } from "../../app/session.ts";
import { TextField } from "../../ui/field.tsx";
import { needed, useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { Section } from "../../ui/section.tsx";
import { toastError, toastSaved } from "../../ui/toast.tsx";
import { readAccountAgain } from "./account.ts";
import { Browser } from "./browser.tsx";
import styles from "./page.module.css";
import { Passkeys } from "./passkeys.tsx";
import { Password } from "./password.tsx";
import { Sessions } from "./sessions.tsx";
import { TwoSteps } from "./two-steps.tsx";

export function ProfilePage() {
  const me = useMe();
  const { name, isChanged, type, save } = useName(me.name);
  const { form, errorOf, trouble } = useForm({ name: needed(name, "Enter your name.") }, save.error, () => {
    if (isChanged && !save.isPending) save.mutate({ from: me.name, to: name });
  });
  return (
    <main className="page">
      <PageHeader title="Profile" text={`Logged in as ${me.email}.`} />
      <form className={styles.whole} {...form}>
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
                  value={name}
                  error={errorOf("name")}
                  onChange={(event) => type(event.target.value)}
                />
              </div>
            </Section>
            <Section title="Security" anchor="logging-in">
              <div className="lines">
                <Password me={me} />
                <TwoSteps me={me} />
              </div>
            </Section>
            <Passkeys />
            <Sessions />
          </div>
          <Browser />
        </div>
        <SaveBar
          changed={isChanged ? ["Your name"] : []}
          fault={errorOf("name") && "Enter a valid name before saving."}
          saving={save.isPending}
          trouble={trouble && <Notice kind="bad">{trouble}</Notice>}
          onUndo={() => type(null)}
        />
      </form>
    </main>
  );
}

async function rename(name: string): Promise<void> {
  await the(api.PUT("/api/v1/me", { body: { name } }));
  await readAccountAgain();
}

function useName(saved: string) {
  const [typed, setTyped] = useState<string | null>(null);
  const save = useMutation({
    mutationFn: ({ to }: { from: string; to: string }) => rename(to),
    onSuccess: (_, { from, to }) => {
      // Keep anything typed while the save was in flight.
      setTyped((now) => (now === to ? null : now));
      toastSaved(() => void rename(from).catch((error) => toastError("Couldn't undo the change", error)));
    },
  });
  const type = (name: string | null) => {
    setTyped(name);
    if (save.isError) save.reset();
  };
  return { name: typed ?? saved, isChanged: typed !== null && typed !== saved, type, save };
}
