/** The setup wizard: account, phone, hours, terms, Twilio, test, and website. Resumes where the user left off. */

import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { ReauthPrompt } from "../../app/reauth-prompt.tsx";
import { meQuery } from "../../app/session.ts";
import { NestedDialogContext } from "../../ui/nested-dialog-context.ts";
import { PageHeader } from "../../ui/page-header.tsx";
import { Spinner } from "../../ui/spinner.tsx";
import { recipientsQuery } from "../notifications/queries.ts";
import { AccountStep } from "./account-step.tsx";
import { HoursStep } from "./hours-step.tsx";
import styles from "./page.module.css";
import { PhoneStep } from "./phone-step.tsx";
import { Stepper } from "./stepper.tsx";
import { nextStep, resolveStep, type Step } from "./steps.ts";
import { TermsStep } from "./terms-step.tsx";
import { TestStep } from "./test-step.tsx";
import { TwilioStep } from "./twilio-step.tsx";
import { useProgress } from "./use-progress.ts";
import { WebsiteStep } from "./website-step.tsx";

const route = getRouteApi("/setup");

const STEP_HEADERS: Record<Step, { title: string; text: string }> = {
  account: {
    title: "Welcome to Deskbell",
    text: "Get a text when a customer starts a chat on your website. To send texts, you'll need a Twilio account.",
  },
  phone: {
    title: "Where should we text you?",
    text: "Use the phone you keep with you. You can add teammates later.",
  },
  hours: { title: "When are you open?", text: "After hours, customers see when you'll be back." },
  terms: {
    title: "Text your replies to customers",
    text: "If a customer leaves your website, we can text them your reply. Carriers require links to these two pages on your site.",
  },
  twilio: {
    title: "Connect Twilio",
    text: "Deskbell sends texts and answers calls through your own Twilio account.",
  },
  test: {
    title: "Test your notifications",
    text: "Make sure a notification reaches you.",
  },
  website: {
    title: "Add chat to your website",
    text: "It only takes one line of code. Add it now, or have your web developer do it later.",
  },
};

export function SetupPage() {
  const { step: requestedStep } = route.useSearch();
  const navigate = route.useNavigate();
  const { data: me } = useQuery({ ...meQuery, retry: false });
  const loggedIn = me !== undefined;
  const { data: recipients } = useQuery({ ...recipientsQuery, enabled: loggedIn });
  const [isChanging, setChanging] = useState(false);
  const progress = useProgress(loggedIn);
  const step = progress && resolveStep(requestedStep, progress);

  // Otherwise, completing a resumed step would leave it before the user sees the result.
  useEffect(() => {
    if (loggedIn && step && !requestedStep) {
      void navigate({ search: { step }, replace: true });
    }
  }, [loggedIn, step, requestedStep, navigate]);

  if (!progress || !step) {
    return (
      <main className="centered">
        <Spinner label="Loading" />
      </main>
    );
  }

  const goToStep = (to: Step | null, toChange = false) => {
    setChanging(toChange);
    if (to) {
      void navigate({ search: { step: to } });
    } else {
      void navigate({ to: "/inbox", replace: true });
    }
  };
  const next = () => goToStep(nextStep(step, progress));

  return (
    <div className={styles.page} key={step}>
      <header className={styles.top}>
        <img src="/icon.svg" alt="" width="34" height="34" />
        <Stepper step={step} onStep={loggedIn ? goToStep : undefined} progress={progress} />
      </header>
      <main className={styles.main}>
        <PageHeader {...STEP_HEADERS[step]} />
        <NestedDialogContext value={<ReauthPrompt />}>
          {step === "account" && <AccountStep onDone={() => goToStep("phone")} />}
          {step === "phone" && me && recipients && (
            <PhoneStep
              me={me}
              recipients={recipients}
              isChanging={isChanging}
              onDone={isChanging ? () => goToStep("test") : next}
            />
          )}
          {step === "hours" && <HoursStep hasPhone={Boolean(progress.phone)} onDone={next} />}
          {step === "terms" && me && <TermsStep me={me} onDone={next} />}
          {step === "twilio" && me && <TwilioStep me={me} recipients={recipients ?? []} onDone={next} />}
          {step === "test" && (
            <TestStep recipients={recipients ?? []} onDone={next} onBack={() => goToStep("phone", true)} />
          )}
          {step === "website" && <WebsiteStep onDone={next} />}
        </NestedDialogContext>
        <ReauthPrompt />
      </main>
    </div>
  );
}
