/** Shows the widget snippet and installation status. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Button } from "../../ui/button.tsx";
import { useDraft } from "../widget-settings/draft.ts";
import { InstallStatus } from "../widget-settings/install-status.tsx";
import { InstallSteps } from "../widget-settings/install-steps.tsx";
import { siteQuery } from "../widget-settings/queries.ts";
import styles from "./page.module.css";

export function WebsiteStep({ onDone }: { onDone: () => void }) {
  const { data: site } = useSuspenseQuery(siteQuery);
  const { allow } = useDraft(site);
  return (
    <>
      <InstallStatus site={site} allow={allow} />
      <InstallSteps />
      <p className={styles.app}>
        To get push notifications for new messages, <Link to="/phone">install Deskbell on your phone</Link>.
      </p>
      <div className={styles.actions}>
        <Button variant="primary" onClick={onDone}>
          Go to Live Chat
        </Button>
      </div>
    </>
  );
}
