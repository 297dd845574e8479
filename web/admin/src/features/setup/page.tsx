/** The setup wizard: account, phone, test, and website. Resumes where the user left off. */
import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { meQuery } from "../../app/session.ts";
import { PageHeader } from "../../ui/page-header.tsx";
import { Spinner } from "../../ui/spinner.tsx";
import { recipientsQuery } from "../notifications/data.ts";
import { Account } from "./account.tsx";
import styles from "./page.module.css";
import { Phone } from "./phone.tsx";
import { Stages } from "./stages.tsx";
import { after, type Step, stepFor } from "./steps.ts";
import { TryOut } from "./try-out.tsx";
import { Website } from "./website.tsx";

const route = getRouteApi("/setup");

const WORDS: Record<Step, { title: string; text: string }> = {
  account: {
    title: "Welcome to Deskbell",
    text: "Get a text when a customer starts a chat on your website. Setup has four steps and takes about three minutes.",
  },
  phone: {
    title: "Where should we text you?",
    text: "Use the phone you check during the day. You can add managers later.",
  },
  test: {
    title: "Test your notifications",
    text: "Send a real text to make sure it reaches your phone.",
  },
  website: {
    title: "Add chat to your website",
    text: "It only takes one line of code. Add it now, or have your web developer do it later.",
  },
};

export function SetupPage() {
  const { step: asked } = route.useSearch();
  const navigate = route.useNavigate();
  const { data: me } = useQuery({ ...meQuery, retry: false });
  const loggedIn = me !== undefined;
  const { data: recipients } = useQuery({ ...recipientsQuery, enabled: loggedIn });
  const [isChanging, setChanging] = useState(false);

  if (loggedIn && !recipients)
    return (
      <main className="centred">
        <Spinner label="Loading" />
      </main>
    );
  const step = stepFor(asked, { loggedIn, recipients: recipients?.length ?? 0 });
  const go = (to: Step | null, toChange = false) => {
    setChanging(toChange);
    void (to ? navigate({ search: { step: to } }) : navigate({ to: "/inbox", replace: true }));
  };
  const next = () => go(after(step));
  return (
    <div className={styles.page}>
      <header className={styles.top}>
        <img src="/icon.svg" alt="" width="34" height="34" />
        <Stages step={step} onStep={loggedIn ? go : undefined} hasPhone={(recipients?.length ?? 0) > 0} />
      </header>
      <main className={styles.main} key={step}>
        <PageHeader {...WORDS[step]} />
        {step === "account" && <Account onDone={() => go("phone")} />}
        {step === "phone" && me && (
          <Phone me={me} recipients={recipients ?? []} isChanging={isChanging} onDone={next} />
        )}
        {step === "test" && (
          <TryOut recipients={recipients ?? []} onDone={next} onBack={() => go("phone", true)} />
        )}
        {step === "website" && <Website onDone={next} />}
      </main>
    </div>
  );
}
