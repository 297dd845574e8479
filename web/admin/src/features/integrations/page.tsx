/** Integrations: contact forms, webhooks, API tokens, identity verification, and export. */
import { useQuery } from "@tanstack/react-query";
import { Link, useLocation } from "@tanstack/react-router";
import { useEffect } from "react";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { EmptyState } from "../../ui/empty-state.tsx";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { Spinner } from "../../ui/spinner.tsx";
import { ApiTokensSection } from "./api-tokens.tsx";
import { ContactFormsSection } from "./contact-forms.tsx";
import { ExportSection } from "./export-section.tsx";
import { IdentityVerification } from "./identity-verification.tsx";
import styles from "./page.module.css";
import { contactFormsQuery, identityQuery, tokensQuery, webhooksQuery } from "./queries.ts";
import { WebhooksSection } from "./webhooks.tsx";

export function IntegrationsPage() {
  if (useMe().role !== "admin") {
    return (
      <main className="centered">
        <EmptyState title="Administrator access required" level={1}>
          <p>Ask an administrator to change these settings.</p>
          <Link to="/team">View team</Link>
        </EmptyState>
      </main>
    );
  }

  return (
    <main className="page narrow">
      <PageHeader title="Integrations" text="Connect Deskbell to other apps and export your data." />
      <Sections />
    </main>
  );
}

function Sections() {
  const webhooks = useQuery(webhooksQuery);
  const tokens = useQuery(tokensQuery);
  const identity = useQuery(identityQuery);
  const forms = useQuery(contactFormsQuery);
  const results = [forms, webhooks, tokens, identity];
  useScrollToHash(results.every(({ data }) => data !== undefined));

  if (forms.data && webhooks.data && tokens.data && identity.data) {
    return (
      <>
        <ContactFormsSection forms={forms.data} />
        <WebhooksSection webhooks={webhooks.data} />
        <ApiTokensSection tokens={tokens.data} />
        <IdentityVerification identity={identity.data} />
        <ExportSection />
      </>
    );
  }

  const error = results.find((result) => result.error)?.error;
  if (!error) {
    return <Spinner label="Loading integrations…" />;
  }
  return (
    <div className="stack">
      <Notice kind="bad">{error.message}</Notice>
      <div className={styles.buttons}>
        <Button onClick={() => void Promise.all(results.map((result) => result.refetch()))}>Try again</Button>
      </div>
    </div>
  );
}

/** The router tries to scroll to the hash before the sections have rendered. */
function useScrollToHash(isLoaded: boolean): void {
  const { hash } = useLocation();
  useEffect(() => {
    if (isLoaded && hash) {
      document.getElementById(hash)?.scrollIntoView();
    }
  }, [isLoaded, hash]);
}
