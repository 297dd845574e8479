/** What an app from the stores could do and this one cannot, and what covers it. */
import { Link } from "@tanstack/react-router";
import { Fold } from "../../ui/fold.tsx";
import { Section } from "../../ui/section.tsx";
import { SaveContact } from "../notifications/recipients/save-contact.tsx";
import styles from "./page.module.css";

const LIMITS = [
  [
    "Ring on a silenced phone",
    "Not here. A call or a text can, once you have saved Deskbell's number as said above.",
  ],
  ["Break through a Focus or “Do not disturb”", "Not by itself. Allow Deskbell there, or its saved number."],
  [
    "Have its own alarm sound, and ring on and on",
    "Not here. Emergencies ring again after 3, 10 and 30 minutes until somebody answers.",
  ],
  [
    "Take an alert back from other phones",
    "Not here. Whoever taps an old alert sees how the chat stands now.",
  ],
  ["Show buttons, and replace an old alert, on an iPhone", "Not on iPhones. One tap opens the chat."],
  [
    "Keep the number on its icon right at all times",
    "An iPhone gets it with each alert and when you open Deskbell. Android shows a dot.",
  ],
] as const;

export function Limits({ number }: { number: string | null | undefined }) {
  return (
    <Section
      title="When your phone is silent"
      anchor="silent"
      text="An alert makes no sound then. A call or a text can, if Deskbell's number is one of your contacts."
    >
      <div className={styles.stack}>
        <SaveContact textNumber={number} />
        <p>
          A call can wake you where a text does not. Whether emergencies are called is set under{" "}
          <Link to="/notifications/who-is-told" hash="emergency">
            Who is told
          </Link>
          .
        </p>
        <Fold title="What an app from the stores could do">
          <dl className={styles.limits}>
            {LIMITS.map(([could, here]) => (
              <div key={could}>
                <dt>{could}</dt>
                <dd>{here}</dd>
              </div>
            ))}
          </dl>
        </Fold>
      </div>
    </Section>
  );
}
