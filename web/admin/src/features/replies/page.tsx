/** Replies: quick replies, auto-replies, offline replies, and blocked numbers. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { Outlet } from "@tanstack/react-router";
import { InsideMain } from "../../app/failures.tsx";
import { useMe } from "../../app/session.ts";
import { PageHeader } from "../../ui/page-header.tsx";
import { type Tab, Tabs } from "../../ui/tabs.tsx";
import { AutoAnswersSection } from "../business/auto-answers/section.tsx";
import { settingsQuery } from "../notifications/data.ts";
import { Customers } from "../notifications/settings/customers.tsx";
import { SettingsForm } from "../notifications/settings/form.tsx";

const TABS: readonly Tab[] = [
  ["/replies", "Quick replies"],
  ["/replies/auto", "Auto-replies"],
  ["/replies/offline", "Offline replies"],
  ["/replies/blocked", "Blocked numbers"],
];

export function RepliesPage() {
  return (
    <main className="page narrow">
      <PageHeader title="Replies" />
      <Tabs tabs={TABS} />
      <InsideMain value>
        <Outlet />
      </InsideMain>
    </main>
  );
}

export function AutoRepliesTab() {
  const { data: settings } = useSuspenseQuery(settingsQuery);
  const canWrite = useMe().role === "admin";
  return (
    <>
      <AutoAnswersSection settings={settings} canWrite={canWrite} />
      <AdminsOnly />
    </>
  );
}

export function OfflineRepliesTab() {
  return (
    <SettingsForm>
      {(part) => (
        <>
          <Customers {...part} />
          <AdminsOnly />
        </>
      )}
    </SettingsForm>
  );
}

function AdminsOnly() {
  return useMe().role !== "admin" && <small>Only administrators can edit these settings.</small>;
}
