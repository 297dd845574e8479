/** Explains silent mode and other web app limitations, with workarounds. */
import { Link } from "@tanstack/react-router";
import { Disclosure } from "../../ui/disclosure.tsx";
import { Section } from "../../ui/section.tsx";
import { SaveContact } from "../notifications/recipients/save-contact.tsx";
import styles from "./page.module.css";

const LIMITATIONS = [
  [
    "Ringing in silent mode",
    "Not supported. Calls and texts can ring if you save Deskbell's number as described above.",
  ],
  [
    "Overriding Focus or Do Not Disturb",
    "Add Deskbell or its saved number as an exception in your phone's settings.",
  ],
  [
    "Custom sounds and continuous ringing",
    "Not supported. Urgent notifications repeat after 3, 10, and 30 minutes until someone replies.",
  ],
  [
    "Clearing notifications from other phones",
    "Not supported. Tapping an old notification shows the chat's current status.",
  ],
  [
    "Action buttons and replacing old notifications",
    "Not supported on iPhone. Tap the notification to open the chat.",
  ],
  [
    "Live badge count",
    "On iPhone, the badge updates with each notification and when you open Deskbell. Android shows a dot.",
  ],
] as const;

export function SilentModeHelp({ number }: { number: string | null | undefined }) {
  return (
    <Section
      title="Silent mode"
      anchor="silent"
      text="Push notifications are muted in silent mode. Calls and texts can still ring if Deskbell's number is in your contacts."
    >
      <div className={styles.stack}>
        <SaveContact textNumber={number} />
        <p>
          A call is more likely to wake you than a text. Set up calls for urgent chats in{" "}
          <Link to="/notifications/routing" hash="emergency">
            Routing
          </Link>
          .
        </p>
        <Disclosure title="Web app limitations">
          <dl className={styles.limits}>
            {LIMITATIONS.map(([feature, workaround]) => (
              <div key={feature}>
                <dt>{feature}</dt>
                <dd>{workaround}</dd>
              </div>
            ))}
          </dl>
        </Disclosure>
      </div>
    </Section>
  );
}
