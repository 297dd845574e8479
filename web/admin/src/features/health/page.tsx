/** The Health page: shows whether chats and texts are being delivered, and how to fix problems. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { useMe } from "../../app/session.ts";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { TimeAgo } from "../../ui/relative-time.tsx";
import { Section } from "../../ui/section.tsx";
import { DeadLetters } from "./dead-letters.tsx";
import { Doctor } from "./doctor.tsx";
import { Findings } from "./findings.tsx";
import styles from "./page.module.css";
import { healthQuery } from "./queries.ts";
import { Retention } from "./retention.tsx";
import { sortedIssues, summarizeHealth, toFinding } from "./strings.ts";
import { UptimeMonitor } from "./uptime-monitor.tsx";

export function HealthPage() {
  const isAdmin = useMe().role === "admin";
  const { data: health, dataUpdatedAt, error } = useSuspenseQuery(healthQuery);

  const { severity, text } = summarizeHealth(health.words);
  const findings = health.words.map(toFinding);
  const issues = sortedIssues(findings);
  const passed = findings.filter((finding) => finding.severity === "good");

  return (
    // Agents have no buttons here, so make the page focusable for keyboard scrolling.
    <main className="page" tabIndex={isAdmin ? undefined : 0}>
      <PageHeader
        title="Health"
        text={
          <>
            Checked <TimeAgo at={new Date(dataUpdatedAt).toISOString()} />. This page updates automatically.
          </>
        }
      />
      {error && <Notice kind="bad">{error.message} The status below may be out of date.</Notice>}
      <p className={styles.overallStatus} data-standing={severity} role="status">
        {severity === "good" && <span className="dot" />}
        {text}
      </p>
      <div className="columns">
        <div>
          {issues.length > 0 && (
            <Section title="Issues" anchor="what-to-do">
              <Findings findings={issues} />
            </Section>
          )}
          {isAdmin && <DeadLetters expected={health.dead_letters} />}
          {passed.length > 0 && (
            <Section title="Status" anchor="what-works">
              <Findings findings={passed} />
            </Section>
          )}
          {health.chat_retention_days !== undefined && <Retention days={health.chat_retention_days} />}
        </div>
        {isAdmin && (
          <div>
            <Doctor />
            {health.monitor_urls && <UptimeMonitor urls={health.monitor_urls} />}
          </div>
        )}
      </div>
    </main>
  );
}
