/** Lists what keeps a connected Twilio account from working. */
import type { Schemas } from "@deskbell/api-client/admin";
import { Notice } from "../../ui/notice.tsx";
import { ServerText } from "../../ui/server-text.tsx";
import { asSentence } from "../health/strings.ts";
import styles from "./page.module.css";

type DiagnosticCheck = Schemas["DiagnosticCheck"];

/** The remedy names the button only if this service has the credentials to make the change. */
export const isFixable = ({ remedy }: DiagnosticCheck) => remedy?.includes("Fix webhooks") ?? false;

export function TwilioIssues({ issues }: { issues: readonly DiagnosticCheck[] }) {
  const fixable = issues.filter(isFixable);
  return (
    <>
      {issues
        .filter((issue) => !isFixable(issue))
        .map(({ title, remedy, status }) => (
          <Notice key={title} kind={status === "failed" ? "bad" : "warning"}>
            <p>
              <strong>
                <ServerText text={asSentence(title)} />
              </strong>{" "}
              <ServerText text={remedy ?? ""} />
            </p>
          </Notice>
        ))}
      {fixable.length > 0 && (
        <ul className={styles.issues}>
          {fixable.map(({ title }) => (
            <li key={title}>
              <ServerText text={asSentence(title)} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
