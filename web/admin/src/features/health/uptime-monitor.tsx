/** The URLs to paste into an outside uptime monitor. */
import { CopyBox } from "../../ui/clipboard.tsx";
import { Section } from "../../ui/section.tsx";

export function UptimeMonitor({ urls }: { urls: readonly string[] }) {
  return (
    <Section
      title="Uptime monitor"
      anchor="monitor"
      text="An outage can look like a quiet day. Add both URLs to an uptime monitor, and it will alert you if chats or notifications stop working."
    >
      {urls.map((url) => (
        <CopyBox key={url} text={url} subject={url} />
      ))}
    </Section>
  );
}
