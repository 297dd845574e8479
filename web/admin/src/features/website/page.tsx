/** The Chat widget page: installation, appearance, and allowed websites. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { Outlet } from "@tanstack/react-router";
import { type FormEvent, useEffect, useRef } from "react";
import { Problem } from "../../api/problem.ts";
import { InsideMain } from "../../app/failures.tsx";
import { useMe } from "../../app/session.ts";
import { showFault } from "../../ui/faults.ts";
import { PageHeader } from "../../ui/page-header.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { Section } from "../../ui/section.tsx";
import { type Tab, Tabs } from "../../ui/tabs.tsx";
import { faults, firstFault } from "./changes.ts";
import { useDraft } from "./draft.ts";
import { HiddenPages } from "./hidden-pages.tsx";
import { InstallSteps } from "./install-steps.tsx";
import { Installed, InstalledLine } from "./installed.tsx";
import { Beginning, Files, Look, withWidget } from "./look.tsx";
import { Origins } from "./origins-editor.tsx";
import { OwnButton } from "./own-button.tsx";
import { OwnPage } from "./own-page.tsx";
import styles from "./page.module.css";
import { Preview } from "./preview.tsx";
import { siteQuery } from "./queries.ts";
import { Trouble } from "./trouble.tsx";

const TABS: readonly Tab[] = [
  ["/widget", "Setup"],
  ["/widget/ratings", "Ratings and transcripts"],
];

export function WidgetPage() {
  const { data: site } = useSuspenseQuery(siteQuery);
  const isAdmin = useMe().role === "admin";
  return (
    <main className="page">
      <PageHeader
        title="Chat widget"
        text={<InstalledLine site={site} />}
        actions={!isAdmin && <small>Only administrators can edit these settings.</small>}
      />
      {isAdmin && <Tabs tabs={TABS} />}
      <InsideMain value>
        <Outlet />
      </InsideMain>
    </main>
  );
}

export function SetupTab() {
  const { data: site } = useSuspenseQuery(siteQuery);
  const locked = useMe().role !== "admin";
  const { draft, set, changed, start, save, allow, isSaving, error } = useDraft(site);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    if (error && form.current) showFault(form.current);
  }, [error]);
  const errors = { ...(Problem.is(error) && error.fields), ...faults(draft) };
  const fault = firstFault(errors);
  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    if (firstFault(faults(draft))) showFault(event.currentTarget);
    else if (changed.length > 0) save();
  };

  return (
    <form ref={form} className={styles.form} onSubmit={submit} noValidate>
      <Section title="Installation" anchor="install">
        <Installed site={site} allow={allow} />
        <InstallSteps />
        <OwnButton />
      </Section>

      <div className="columns">
        <fieldset className={styles.all} disabled={locked} aria-label="Widget design">
          <Look draft={draft} errors={errors} onChange={set} />
        </fieldset>
        <Preview site={draft} />
        <div>
          <fieldset className={styles.all} disabled={locked} aria-label="Widget behavior">
            <Beginning draft={draft} onChange={set} disabled={locked} />
            <Files draft={draft} onChange={set} disabled={locked} />
          </fieldset>
          <fieldset className={styles.all} disabled={locked} aria-label="Widget visibility">
            <HiddenPages
              pages={draft.widget.hidden_on ?? []}
              errors={errors}
              onChange={(hidden_on) => set(withWidget(draft, { hidden_on }))}
            />
            <Origins
              origins={draft.allowed_origins}
              errors={errors}
              onChange={(allowed_origins) => set({ ...draft, allowed_origins })}
            />
          </fieldset>
        </div>
        <OwnPage />
      </div>
      <SaveBar
        changed={changed}
        fault={fault}
        saving={isSaving}
        onUndo={() => start(site)}
        trouble={error && !fault && <Trouble error={error} onTheirs={start} onMine={save} />}
      />
    </form>
  );
}
