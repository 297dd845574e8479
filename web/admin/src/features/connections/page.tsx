/** Integrations: webhooks, API tokens, identity verification, and export. */
import { useQuery } from "@tanstack/react-query";
import { Link, useLocation } from "@tanstack/react-router";
import { useEffect } from "react";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { Spinner } from "../../ui/spinner.tsx";
import { Downloads } from "./downloads.tsx";
import { Hooks } from "./hooks.tsx";
import { KnownCustomers } from "./known-customers.tsx";
import styles from "./page.module.css";
import { hooksQuery, identityQuery, tokensQuery } from "./queries.ts";
import { Tokens } from "./tokens.tsx";

export function ConnectionsPage() {
  if (useMe().role !== "admin")
    return (
      <main className="centred">
        <Empty title="Administrator access required" level={1}>
          <p>Ask an administrator to change these settings.</p>
          <Link to="/team">View team</Link>
        </Empty>
      </main>
    );
  return (
    <main className="page narrow">
      <PageHeader title="Integrations" text="Connect Deskbell to other apps and export your data." />
      <Sections />
    </main>
  );
}

function Sections() {
  const hooks = useQuery(hooksQuery);
  const tokens = useQuery(tokensQuery);
  const identity = useQuery(identityQuery);
  const all = [hooks, tokens, identity];
  useAnchor(all.every(({ data }) => data !== undefined));
  if (hooks.data && tokens.data && identity.data)
    return (
      <>
        <Hooks hooks={hooks.data} />
        <Tokens tokens={tokens.data} />
        <KnownCustomers identity={identity.data} />
        <Downloads />
      </>
    );
  const error = all.find((one) => one.error)?.error;
  if (!error) return <Spinner label="Loading integrations…" />;
  return (
    <div className={styles.stack}>
      <Notice kind="bad">{error.message}</Notice>
      <div className={styles.buttons}>
        <Button onClick={() => void Promise.all(all.map((one) => one.refetch()))}>Try again</Button>
      </div>
    </div>
  );
}

/** The router tries to scroll to the hash before the sections have rendered. */
function useAnchor(isDrawn: boolean): void {
  const { hash } = useLocation();
  useEffect(() => {
    if (isDrawn && hash) document.getElementById(hash)?.scrollIntoView();
  }, [isDrawn, hash]);
}
