/** The Twilio account's form and status, for both setup and Settings. */

import { formatPhone } from "@deskbell/core/phone.ts";
import { useQuery, useSuspenseQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Spinner } from "../../ui/spinner.tsx";
import { AccountActions } from "./account-actions.tsx";
import { FormerNumbers } from "./former-numbers.tsx";
import styles from "./page.module.css";
import { connectionsQuery, textingQuery } from "./queries.ts";
import { ServerSettings } from "./server-settings.tsx";
import { TwilioForm } from "./twilio-form.tsx";
import { isFixable, TwilioIssues } from "./twilio-issues.tsx";
import { useTwilioChanges } from "./use-twilio-changes.ts";

export function TwilioConnection() {
  const { twilio } = useSuspenseQuery(connectionsQuery).data;
  const [isChanging, setChanging] = useState(false);
  const changes = useTwilioChanges();
  const hasForm = twilio.editable && (isChanging || !twilio.phone_number);

  return (
    <div className={`stack ${styles.account}`}>
      {changes.warning && <Notice kind="warning">{changes.warning}</Notice>}
      {hasForm ? (
        <TwilioForm
          saved={twilio}
          onCancel={() => setChanging(false)}
          onConnect={async (body) => {
            // Keeps the form on screen until the webhooks are set.
            setChanging(true);
            await changes.connect(body);
            setChanging(false);
          }}
        />
      ) : (
        <TwilioStatus changes={changes} />
      )}
      {twilio.editable && !hasForm && (
        <AccountActions
          name="Twilio"
          consequence={describeDisconnect(twilio.former_phone_numbers ?? [])}
          onChange={() => setChanging(true)}
          onDisconnect={changes.disconnect}
        />
      )}
      {!hasForm && <FormerNumbers numbers={twilio.former_phone_numbers ?? []} onRelease={changes.release} />}
    </div>
  );
}

function describeDisconnect(formerNumbers: readonly string[]): string {
  const consequence =
    "No one will get texts or calls, even about emergencies. If another system used this number before, it gets the number back.";
  if (formerNumbers.length === 0) {
    return consequence;
  }

  const former = new Intl.ListFormat("en-US").format(formerNumbers.map((number) => formatPhone(number)));
  const noun = formerNumbers.length > 1 ? "numbers" : "number";
  return `${consequence} Texts and calls to your former ${noun}, ${former}, will also stop reaching Deskbell, even if you connect again.`;
}

function TwilioStatus({ changes: { fix, revert } }: { changes: ReturnType<typeof useTwilioChanges> }) {
  const {
    editable,
    set_by,
    phone_number,
    previous_phone_number: previous,
  } = useSuspenseQuery(connectionsQuery).data.twilio;
  const { data: setup, error: checkError, isFetching, refetch } = useQuery(textingQuery);

  const issues = setup?.checks.filter(({ status }) => status !== "ok") ?? [];
  const error = revert.error ?? fix.error ?? checkError;
  const canFix = issues.some(isFixable) || fix.isError || Boolean(previous);
  const needsAttention = canFix || error || issues.length > 0 || !setup?.connected;

  if (!setup && !error) {
    return <Spinner label="Checking Twilio" />;
  }
  return (
    <>
      {setup && (
        <p role="status">
          {summarize(setup.connected, issues.length)}
          {phone_number && (
            <>
              {" "}
              Your number is <b dir="ltr">{formatPhone(phone_number)}</b>.
            </>
          )}
        </p>
      )}
      {!editable && <ServerSettings setBy={set_by} missing={setup?.missing_settings ?? []} />}
      {error && <Notice kind="bad">{error.message}</Notice>}
      <TwilioIssues issues={issues} />
      {needsAttention && (
        <div className="buttons">
          {canFix && (
            <Button variant="primary" busy={fix.isPending} onClick={() => fix.mutate()}>
              Fix webhooks
            </Button>
          )}
          {previous && (
            <Button busy={revert.isPending} onClick={() => revert.mutate()}>
              Go back to {formatPhone(previous)}
            </Button>
          )}
          <Button busy={isFetching} onClick={() => void refetch()}>
            Check again
          </Button>
        </div>
      )}
    </>
  );
}

function summarize(isConnected: boolean, issues: number): string {
  if (!isConnected) {
    return "Twilio isn't connected yet, so no texts are sent.";
  }
  if (issues === 0) {
    return "Twilio is connected and ready.";
  }
  return `Twilio is connected, but ${issues === 1 ? "1 item needs" : `${issues} items need`} attention.`;
}
