/** Connects Twilio, and offers other channels for when texts don't work. */

import type { Me } from "@deskbell/core/api/types.ts";
import { useQuery } from "@tanstack/react-query";
import { Button } from "../../ui/button.tsx";
import { textingQuery } from "../connections/queries.ts";
import { TwilioConnection } from "../connections/twilio-connection.tsx";
import { settingsQuery } from "../notifications/queries.ts";
import type { Recipient } from "../notifications/types.ts";
import { OtherChannels, OutageAlerts } from "./other-channels.tsx";
import styles from "./page.module.css";

interface Props {
  me: Me;
  recipients: readonly Recipient[];
  onDone: () => void;
}

export function TwilioStep({ me, recipients, onDone }: Props) {
  const { data: setup } = useQuery(textingQuery);
  const canText = setup?.connected && !setup.awaits_registration;
  return (
    <div className={styles.step}>
      <TwilioConnection />
      {setup && !canText && <CarrierApproval />}
      {setup && !canText && <OtherChannels me={me} recipients={recipients} />}
      {canText && <OutageAlerts me={me} />}
      <div className={styles.actions}>
        <Button variant={setup?.connected ? "primary" : "quiet"} onClick={onDone}>
          {setup?.connected ? "Continue" : "Skip for now"}
        </Button>
      </div>
    </div>
  );
}

function CarrierApproval() {
  const { data: settings } = useQuery(settingsQuery);
  if (!settings?.needs_text_terms) {
    return null;
  }

  return (
    <p>
      US carriers must approve your number before it can text anyone, which can take three weeks. They check
      your terms and privacy policy, so add those first. The manual has{" "}
      <a href="/manual/carrier-registration.html#form-answers" target="_blank" rel="noreferrer">
        sample answers for Twilio's form
      </a>
      .
    </p>
  );
}
