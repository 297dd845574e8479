/** The chat on the company's website: how it looks, where it may be, how it gets there, and whether it is there. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { PageHeader } from "../../ui/page-header.tsx";
import { useDraft } from "./draft.ts";
import { Installed } from "./installed.tsx";
import { OwnPage } from "./own-page.tsx";
import styles from "./page.module.css";
import { siteQuery } from "./queries.ts";
import { SiteForm } from "./site-form.tsx";
import { Snippet } from "./snippet.tsx";

export function WebsitePage() {
  const { data: site } = useSuspenseQuery(siteQuery);
  const edited = useDraft(site);
  return (
    <main className={`page ${styles.wide}`}>
      <PageHeader title="Website" text="The chat that visitors see on your website." />
      <Installed site={site} allow={edited.allow} />
      <Snippet />
      <OwnPage />
      <SiteForm site={site} edited={edited} />
    </main>
  );
}
