/** Replies: quick replies, auto-replies, offline replies, and blocked numbers. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { Outlet } from "@tanstack/react-router";
import { InsideMain } from "../../app/route-fallbacks.tsx";
import { useMe } from "../../app/session.ts";
import { PageHeader } from "../../ui/page-header.tsx";
import { type Tab, Tabs } from "../../ui/tabs.tsx";
import { AutoRepliesSection } from "../auto-replies/section.tsx";
import { settingsQuery } from "../notifications/queries.ts";
import { SettingsForm } from "../notifications/settings/form.tsx";
import { OfflineReplies } from "../notifications/settings/offline-replies.tsx";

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
      <AutoRepliesSection settings={settings} canWrite={canWrite} />
      <AdminsOnly />
    </>
  );
}

export function OfflineRepliesTab() {
  return (
    <SettingsForm>
      {(props) => (
        <>
          <OfflineReplies {...props} />
          <AdminsOnly />
        </>
      )}
    </SettingsForm>
  );
}

function AdminsOnly() {
  return useMe().role !== "admin" && <small>Only administrators can edit these settings.</small>;
}
