/** The accounts that Deskbell texts, calls, and emails through. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { Section } from "../../ui/section.tsx";
import { recipientsQuery } from "../notifications/queries.ts";
import { TestProgress } from "../notifications/send-test/progress.tsx";
import { useTestNotification } from "../notifications/send-test/use-test-notification.ts";
import { EmailConnection } from "./email-connection.tsx";
import { textingQuery } from "./queries.ts";
import { TwilioConnection } from "./twilio-connection.tsx";

export function ConnectionsPage() {
  const isConnected = useQuery(textingQuery).data?.connected;
  return (
    <main className="page">
      <PageHeader
        title="Twilio and email"
        text="Deskbell sends texts, calls, and email through your own accounts."
      />
      <div className="columns">
        <Section title="Twilio" anchor="twilio">
          <div className="stack">
            <TwilioConnection />
            {isConnected && <TestText />}
          </div>
        </Section>
        <Section
          title="Email"
          anchor="email"
          text={
            <>
              For notifications, replies to customers, and transcripts. Choose who gets email in{" "}
              <Link to="/notifications">Mobile Notifications</Link>.
            </>
          }
        >
          <EmailConnection />
        </Section>
      </div>
    </main>
  );
}

function TestText() {
  const me = useMe();
  const own = useQuery(recipientsQuery).data?.find(({ user_id }) => user_id === me.id);
  const test = useTestNotification();

  if (!own) {
    return (
      <p>
        To get a test text, <Link to="/team">add your mobile number</Link>.
      </p>
    );
  }
  return (
    <>
      <div>
        <Button icon="send" busy={test.isStarting} onClick={() => test.start(own.id)}>
          Send me a test
        </Button>
      </div>
      {test.error && <Notice kind="bad">{test.error.message}</Notice>}
      {test.last && <TestProgress key={test.last.eventId} test={test.last} />}
    </>
  );
}
