/** Shows what's missing for two-way texts and calls. Credentials are set on the server, not here. */
import type { Schemas } from "@deskbell/api-client/admin";
import type { Me } from "@deskbell/core/api/types.ts";
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Button } from "../../ui/button.tsx";
import { CopyBox } from "../../ui/clipboard.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Spinner } from "../../ui/spinner.tsx";
import { asSentence } from "../health/strings.ts";
import { settingsQuery } from "../notifications/queries.ts";
import type { Recipient } from "../notifications/types.ts";
import { OtherChannels } from "./other-channels.tsx";
import styles from "./page.module.css";
import { textingQuery } from "./queries.ts";

const FIX_COMMAND = "deskbell doctor --fix";

interface Props {
  me: Me;
  recipients: readonly Recipient[];
  onDone: () => void;
}

export function TwilioStep({ me, recipients, onDone }: Props) {
  const { data: setup, error, isFetching, refetch } = useQuery(textingQuery);
  const issues = setup?.checks.filter(({ status }) => status !== "ok") ?? [];
  const isReady = setup?.connected && issues.length === 0;
  const canText = setup?.connected && !setup.awaits_registration;
  return (
    <div className={styles.step}>
      {!setup && !error && <Spinner label="Checking Twilio" />}
      {error && <Notice kind="bad">{error.message}</Notice>}
      {setup && <p role="status">{summarize(setup.connected, issues.length)}</p>}
      {setup && setup.missing_settings.length > 0 && <MissingSettings setup={setup} />}
      {setup?.missing_settings.length === 0 && issues.length > 0 && <Issues checks={issues} />}
      <CarrierTerms />
      {setup && !canText && <OtherChannels me={me} recipients={recipients} />}
      <div className={styles.actions}>
        {!isReady && (
          <Button busy={isFetching} onClick={() => void refetch()}>
            Check again
          </Button>
        )}
        <Button variant={setup?.connected ? "primary" : "quiet"} onClick={onDone}>
          {setup?.connected ? "Continue" : "Skip for now"}
        </Button>
      </div>
    </div>
  );
}

function summarize(isConnected: boolean, issues: number): string {
  if (!isConnected) return "Twilio isn't connected yet, so texts are only written to the server log.";
  if (issues === 0) return "Twilio is connected and ready.";
  return `Twilio is connected, but ${issues === 1 ? "1 item needs" : `${issues} items need`} attention.`;
}

function MissingSettings({ setup }: { setup: Schemas["TextingSetup"] }) {
  return (
    <ol className={styles.instructions}>
      {!setup.connected && <li>In the Twilio Console, upgrade to a paid account and buy a phone number.</li>}
      <li>
        Add these lines to the settings file on your server, with your own values. The file is{" "}
        <code>/etc/deskbell/deskbell.env</code> for the Debian package, and otherwise <code>.env</code>.
        <CopyBox text={setup.missing_settings.join("\n")} subject="the settings" />
      </li>
      <li>
        Restart Deskbell, then run this command to send your number's texts and calls here.
        <CopyBox text={FIX_COMMAND} subject="the command" />
      </li>
    </ol>
  );
}

function Issues({ checks }: { checks: readonly Schemas["Check"][] }) {
  const fixable = checks.filter(({ remedy }) => remedy?.includes(FIX_COMMAND));
  return (
    <>
      {fixable.length > 0 && (
        <div className={styles.issue}>
          <ul>
            {fixable.map(({ title }) => (
              <li key={title}>{asSentence(title)}</li>
            ))}
          </ul>
          <p>To fix this, run the following on your server.</p>
          <CopyBox text={FIX_COMMAND} subject="the command" />
        </div>
      )}
      {checks
        .filter((check) => !fixable.includes(check))
        .map(({ title, remedy, status }) => (
          <Notice key={title} kind={status === "failed" ? "bad" : "warning"}>
            <p>
              <strong>{asSentence(title)}</strong> {remedy}
            </p>
          </Notice>
        ))}
    </>
  );
}

/** Reviewers look for the consent checkbox, which appears only once these URLs are saved. */
function CarrierTerms() {
  const { data: settings } = useQuery(settingsQuery);
  const texts = settings?.customer_texts;
  if (!settings?.needs_text_terms || (texts?.terms_url && texts.privacy_url)) return null;
  return (
    <p>
      US carriers must approve your number before it can text anyone, which can take three weeks. Before you
      register it,{" "}
      <Link to="/replies/offline" target="_blank">
        add your terms and privacy policy
      </Link>
      . The answers for Twilio's form are in <code>docs/twilio-setup.md</code>.
    </p>
  );
}
