/** Data exports. These are plain links, so the browser shows download progress. */
import { buttonClass } from "../../ui/button.tsx";
import { Section } from "../../ui/section.tsx";
import { exportUrl } from "./export-url.ts";
import styles from "./page.module.css";

export function ExportSection() {
  const files = [
    {
      name: "Chats",
      hint: "One row per chat. Choose CSV for spreadsheets.",
      links: { CSV: exportUrl("chats", { format: "csv" }), JSON: exportUrl("chats", { format: "json" }) },
    },
    { name: "Messages", hint: "One row per message.", links: { CSV: exportUrl("messages") } },
    {
      name: "All data",
      hint: "Settings, people, chats, notes, and the delivery log.",
      links: { "JSON Lines": exportUrl("everything") },
    },
  ];

  return (
    <Section
      title="Export data"
      anchor="export"
      text="Download one export at a time. Exports don't include passwords, keys, or attached files."
    >
      <ul className="lines">
        {files.map(({ name, hint, links }) => (
          <li key={name} className="flush">
            <span className={`row-text ${styles.summary}`}>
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
