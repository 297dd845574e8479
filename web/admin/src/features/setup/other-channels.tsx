/** Offers push notifications and email for when texts can't be delivered. */

import type { Me } from "@deskbell/core/api/types.ts";
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Checkbox } from "../../ui/checkbox.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { EmailConnection } from "../connections/email-connection.tsx";
import { sendersQuery } from "../notifications/queries.ts";
import { useEditRecipient } from "../notifications/recipients/mutations.ts";
import type { Recipient } from "../notifications/types.ts";

export function OtherChannels({ me, recipients }: { me: Me; recipients: readonly Recipient[] }) {
  const own = recipients.find(({ user_id }) => user_id === me.id);
  const canEmail = useQuery(sendersQuery).data?.can_mail;
  const edit = useEditRecipient();
  const emailMe = () =>
    own && edit.mutate({ id: own.id, change: { email: own.email ?? me.email, email_when: "at_once" } });

  return (
    <Section title="Get notified in the meantime" text="Push notifications and email work without Twilio.">
      {!own && <p>First add your own number in the Phone step, because both are linked to it.</p>}
      <p>
        <Link to="/phone" target="_blank">
          Turn on push notifications
        </Link>{" "}
        on your phone or this computer.
      </p>
      {canEmail && own && <EmailMe recipient={own} address={own.email ?? me.email} />}
      {canEmail === false && <EmailConnection onSaved={emailMe} />}
    </Section>
  );
}

export function OutageAlerts({ me }: { me: Me }) {
  const canEmail = useQuery(sendersQuery).data?.can_mail;
  return (
    <Section
      title="Outage alerts"
      text="If your Twilio balance runs out or texts fail, Deskbell can't text you about it."
    >
      {canEmail && <p>We'll email {me.email} about the problem and each waiting customer.</p>}
      {canEmail === false && (
        <>
          <p>Connect email, and we'll tell you about the problem and each waiting customer.</p>
          <EmailConnection />
        </>
      )}
    </Section>
  );
}

function EmailMe({ recipient, address }: { recipient: Recipient; address: string }) {
  const edit = useEditRecipient();
  const policy = edit.isPending ? edit.variables.change.email_when : recipient.email_when;
  return (
    <>
      <Checkbox
        label={`Email every notification to ${address}`}
        checked={policy === "at_once"}
        onChange={(isOn) =>
          edit.mutate({
            id: recipient.id,
            change: { email: address, email_when: isOn ? "at_once" : "never" },
          })
        }
      />
      {edit.error && <Notice kind="bad">{edit.error.message}</Notice>}
    </>
  );
}
