/** The company's chats as files. Plain links, so that the browser shows how far a download is. */
import { buttonClass } from "../../ui/button.tsx";
import { Section } from "../../ui/section.tsx";
import { exportUrl } from "./export-url.ts";
import styles from "./page.module.css";

export function Downloads() {
  const files = [
    {
      name: "Chats",
      hint: "One line for each chat. CSV opens in a spreadsheet.",
      links: { CSV: exportUrl("chats", { format: "csv" }), JSON: exportUrl("chats", { format: "json" }) },
    },
    { name: "Messages", hint: "One line for each message.", links: { CSV: exportUrl("messages") } },
    {
      name: "Everything",
      hint: "Settings, people, chats with their notes, and the delivery log.",
      links: { "JSON Lines": exportUrl("everything") },
    },
  ];
  return (
    <Section
      title="Take everything with you"
      anchor="export"
      text="One download at a time. Passwords, keys and the photos themselves are in none."
    >
      <ul className="lines">
        {files.map(({ name, hint, links }) => (
          <li key={name} className="flush">
            <span className={styles.what}>
              {name}
              <small>{hint}</small>
            </span>
            {Object.entries(links).map(([format, href]) => (
              <a key={format} href={href} download className={buttonClass("quiet")}>
                <span className="unseen">{name} as </span>
                {format}
              </a>
            ))}
          </li>
        ))}
      </ul>
    </Section>
  );
}
