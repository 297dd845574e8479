/** Connects an outside uptime monitor. */
import { useQuery } from "@tanstack/react-query";
import { CopyBox } from "../../ui/clipboard.tsx";
import { Section } from "../../ui/section.tsx";
import { HeartbeatForm } from "./heartbeat-form.tsx";
import { heartbeatQuery } from "./queries.ts";

export function UptimeMonitor({ urls }: { urls: readonly string[] }) {
  const heartbeat = useQuery(heartbeatQuery).data;
  return (
    <Section
      title="Uptime monitor"
      anchor="monitor"
      text="A server that's down can't alert you. Add both URLs to an uptime monitor, or enter the monitor's heartbeat URL below."
    >
      {urls.map((url) => (
        <CopyBox key={url} text={url} subject={url} />
      ))}
      {heartbeat && <HeartbeatForm savedUrl={heartbeat.url ?? ""} />}
    </Section>
  );
}
