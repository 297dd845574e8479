/** Shows the widget snippet and installation status. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Button } from "../../ui/button.tsx";
import { useDraft } from "../website/draft.ts";
import { InstallSteps } from "../website/install-steps.tsx";
import { Installed } from "../website/installed.tsx";
import { siteQuery } from "../website/queries.ts";
import styles from "./page.module.css";

export function Website({ onDone }: { onDone: () => void }) {
  const { data: site } = useSuspenseQuery(siteQuery);
  const { allow } = useDraft(site);
  return (
    <>
      <Installed site={site} allow={allow} />
      <InstallSteps />
      <p className={styles.app}>
        To get push notifications for new messages, <Link to="/phone">install Deskbell on your phone</Link>.
      </p>
      <div className={styles.actions}>
        <Button look="primary" onClick={onDone}>
          Go to Live Chat
        </Button>
      </div>
    </>
  );
}
