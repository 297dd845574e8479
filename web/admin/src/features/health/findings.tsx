/** Lists check results with suggested fixes. */
import { Link } from "@tanstack/react-router";
import { useMe } from "../../app/session.ts";
import { Badge } from "../../ui/badge.tsx";
import { OperatorDetails } from "../../ui/disclosure.tsx";
import { ServerText } from "../../ui/server-text.tsx";
import styles from "./page.module.css";
import type { Finding } from "./strings.ts";

export function Findings({ findings }: { findings: readonly Finding[] }) {
  return (
    <ul className="lines">
      {findings.map((finding) => (
        <li key={`${finding.name} ${finding.title} ${finding.technical}`}>
          {finding.severity === "good" ? <PassedFinding {...finding} /> : <IssueFinding {...finding} />}
        </li>
      ))}
    </ul>
  );
}

function PassedFinding({ name, title, technical }: Finding) {
  return (
    <div className={styles.text}>
      <p>{name}</p>
      <small>
        <ServerText text={title} />
      </small>
      {technical && <OperatorDetails>{technical}</OperatorDetails>}
    </div>
  );
}

function IssueFinding({ name, severity, title, remedy, technical, page }: Finding) {
  const isAdmin = useMe().role === "admin";
  return (
    <div className={`${styles.text} ${styles.error}`}>
      <small>
        {severity === "bad" ? <Badge tone="bad">Error</Badge> : <Badge tone="notice">Warning</Badge>} · {name}
      </small>
      <p className={styles.title}>
        <ServerText text={title} />
      </p>
      {remedy && (
        <p>
          <ServerText text={remedy} />
        </p>
      )}
      {page && isAdmin && (
        <p>
          <Link to={page.to}>Go to {page.label}</Link>
        </p>
      )}
      {technical && <OperatorDetails>{technical}</OperatorDetails>}
    </div>
  );
}
