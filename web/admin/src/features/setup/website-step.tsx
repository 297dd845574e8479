/** Shows the widget snippet and installation status, then invites the owner to send a first chat. */
import { useQuery, useSuspenseQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Button, buttonClass } from "../../ui/button.tsx";
import { Section } from "../../ui/section.tsx";
import { settingsQuery } from "../notifications/queries.ts";
import { useDraft } from "../widget-settings/draft.ts";
import { InstallStatus } from "../widget-settings/install-status.tsx";
import { InstallSteps } from "../widget-settings/install-steps.tsx";
import { siteQuery, snippetQuery } from "../widget-settings/queries.ts";
import styles from "./page.module.css";

export function WebsiteStep({ onDone }: { onDone: () => void }) {
  const { data: site } = useSuspenseQuery(siteQuery);
  const { allow } = useDraft(site);
  const chatPageUrl = useQuery(snippetQuery).data?.page_url;
  const hasQuietHours = Boolean(useQuery(settingsQuery).data?.quiet_hours);

  return (
    <>
      <div className={styles.step}>
        <InstallStatus site={site} allow={allow} />
        <InstallSteps />
      </div>
      <div className={styles.step}>
        <p>
          To get push notifications for new messages, <Link to="/phone">install Deskbell on your phone</Link>.
        </p>
        <p>
          Read{" "}
          <a href="/manual/owner-and-crew.html" target="_blank" rel="noreferrer">
            how to reply by text
          </a>
          , and send that page to your crew.
        </p>
      </div>
      <Section
        title="Your first chat"
        text="Send a message from your chat page, then reply to the text that you get. Keep the page open to see your reply, because we never text a teammate's number as a customer."
      >
        {hasQuietHours && <p>During your quiet hours, check “This is urgent,” or your text will wait.</p>}
        <div className={styles.actions}>
          <Button variant="quiet" onClick={onDone}>
            Go to Live Chat
          </Button>
          {chatPageUrl && (
            <a className={buttonClass("primary")} href={chatPageUrl} target="_blank" rel="noreferrer">
              Try it as a customer
            </a>
          )}
        </div>
      </Section>
    </>
  );
}
