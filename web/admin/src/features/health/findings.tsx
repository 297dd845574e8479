/** Lists check results with suggested fixes. */
import { Link } from "@tanstack/react-router";
import { useMe } from "../../app/session.ts";
import { Badge } from "../../ui/badge.tsx";
import { ForTheServer } from "../../ui/fold.tsx";
import styles from "./page.module.css";
import type { Finding } from "./words.ts";

export function Findings({ findings }: { findings: readonly Finding[] }) {
  return (
    <ul className="lines">
      {findings.map((finding) => (
        <li key={`${finding.name} ${finding.title} ${finding.technical}`}>
          {finding.standing === "good" ? <Good {...finding} /> : <Trouble {...finding} />}
        </li>
      ))}
    </ul>
  );
}

function Good({ name, title, technical }: Finding) {
  return (
    <div className={styles.words}>
      <p>{name}</p>
      <small>{title}</small>
      {technical && <ForTheServer>{technical}</ForTheServer>}
    </div>
  );
}

function Trouble({ name, standing, title, remedy, technical, page }: Finding) {
  const isAdmin = useMe().role === "admin";
  return (
    <div className={`${styles.words} ${styles.trouble}`}>
      <small>
        {standing === "bad" ? <Badge tone="bad">Error</Badge> : <Badge tone="notice">Warning</Badge>} · {name}
      </small>
      <p className={styles.title}>{title}</p>
      {remedy && <p>{remedy}</p>}
      {page && isAdmin && (
        <p>
          <Link to={page}>Go to {name}</Link>
        </p>
      )}
      {technical && <ForTheServer>{technical}</ForTheServer>}
    </div>
  );
}
