/** What an app from the stores could do and this one cannot, and what covers it. */
import { Button } from "../../ui/button.tsx";
import { Fold } from "../../ui/fold.tsx";
import { Section } from "../../ui/section.tsx";
import styles from "./page.module.css";

const LIMITS = [
  [
    "Ring on a silenced phone",
    "Not here. The text can, once you have saved Deskbell's number as said above.",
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
      text="An alert makes no sound then. A text can, if Deskbell's number is one of your contacts."
    >
      <div className={styles.stack}>
        {number ? (
          <div>
            <Button onClick={() => saveContact(number)}>Save Deskbell's number</Button>
          </div>
        ) : (
          <p>Save the number that Deskbell's texts come from as a contact.</p>
        )}
        <p>
          <b>iPhone:</b> in the contact, choose Edit → Text Tone → Emergency Bypass.
        </p>
        <p>
          <b>Android:</b> star the contact, and let starred people through “Do not disturb”.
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

function saveContact(number: string): void {
  const lines = [
    "BEGIN:VCARD",
    "VERSION:3.0",
    "N:Deskbell;;;;",
    "FN:Deskbell",
    `TEL;TYPE=CELL:${number}`,
    "END:VCARD",
  ];
  const href = URL.createObjectURL(new Blob([`${lines.join("\r\n")}\r\n`], { type: "text/vcard" }));
  Object.assign(document.createElement("a"), { href, download: "Deskbell.vcf" }).click();
}
