/** Shows the widget snippet and installation status, and asks for the policy links. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Button } from "../../ui/button.tsx";
import { focusFirstInvalid } from "../../ui/focus-invalid.ts";
import { useDraft } from "../widget-settings/draft.ts";
import { InstallStatus } from "../widget-settings/install-status.tsx";
import { InstallSteps } from "../widget-settings/install-steps.tsx";
import { siteQuery } from "../widget-settings/queries.ts";
import { useCustomerTextsSection } from "./customer-texts.tsx";
import styles from "./page.module.css";

export function WebsiteStep({ onDone }: { onDone: () => void }) {
  const { data: site } = useSuspenseQuery(siteQuery);
  const { allow } = useDraft(site);
  const customerTexts = useCustomerTextsSection();
  const finish = () =>
    customerTexts.save({ onSuccess: onDone, onError: () => focusFirstInvalid(document.body) });

  return (
    <>
      <InstallStatus site={site} allow={allow} />
      <InstallSteps />
      <div className={styles.customerTexts}>{customerTexts.section}</div>
      <p className={styles.app}>
        To get push notifications for new messages, <Link to="/phone">install Deskbell on your phone</Link>.
      </p>
      <p className={styles.app}>
        Read{" "}
        <a href="/manual/owner-and-crew.html" target="_blank" rel="noreferrer">
          how to reply by text
        </a>
        , and send that page to your crew.
      </p>
      <div className={styles.actions}>
        <Button variant="primary" busy={customerTexts.isSaving} onClick={finish}>
          Go to Live Chat
        </Button>
      </div>
    </>
  );
}
