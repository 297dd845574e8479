/** Shows where and when the widget was last detected. */

import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import type { Site } from "../../api/types.ts";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Ago, useNow } from "../../ui/time.tsx";
import styles from "./page.module.css";
import { installationsQuery } from "./queries.ts";

const QUIET_AFTER_MS = 7 * 24 * 3_600_000;

const HOW = {
  works: "Installed, last seen",
  quiet: "Last seen",
  refused: "Installed but not allowed. Allow this website if it's yours. Last seen",
};

function useSeen(site: Site) {
  const { data, error } = useQuery(installationsQuery);
  const now = useNow();
  const seen = data?.installations.map(({ origin, allowed, last_seen_at: at }) => {
    // `allowed` is as of the last visit. The origin may have been allowed since.
    const isAllowed = allowed || site.allowed_origins.includes(origin);
    const isQuiet = now - Date.parse(at) > QUIET_AFTER_MS;
    const state: keyof typeof HOW = !isAllowed ? "refused" : isQuiet ? "quiet" : "works";
    return { origin, name: origin.replace(/^https:\/\//, ""), at, state };
  });
  return { seen, error };
}

/** One-line status for the page header. */
export function InstalledLine({ site }: { site: Site }) {
  const { seen } = useSeen(site);
  if (!seen) return "Set up chat on your website.";
  const working = seen.find(({ state }) => state === "works");
  const refused = seen.find(({ state }) => state === "refused");
  return (
    <>
      <span className="dot" data-off={working ? undefined : ""} />
      {working
        ? `Live on ${working.name}.`
        : `Not detected on your website ${seen.length > 0 ? "recently" : "yet"}.`}{" "}
      {(refused || !working) && (
        <Link to="/widget" hash="install">
          {refused ? `Is ${refused.name} yours?` : "Install widget"}
        </Link>
      )}
    </>
  );
}

export function Installed({ site, allow }: { site: Site; allow: (origin: string) => void }) {
  const canAllow = useMe().role === "admin";
  const { seen, error } = useSeen(site);
  if (!seen) return error && <Notice kind="bad">{error.message}</Notice>;
  if (seen.length === 0)
    return (
      <p>
        <span className="dot" data-off />
        <strong>Not installed yet.</strong> Copy the snippet below and follow the steps. Your website will
        appear here after you visit it.
      </p>
    );
  return (
    <ul className="lines" aria-label="Detected websites">
      {seen.map(({ origin, name, at, state }) => (
        <li key={origin} className="flush">
          <span className={styles.words}>
            <span>{name}</span>{" "}
            <small>
              <span className="dot" data-off={state === "works" ? undefined : ""} />
              {HOW[state]} <Ago at={at} />
            </small>
          </span>
          {state === "refused" && canAllow && (
            <Button look="quiet" onClick={() => allow(origin)} aria-label={`Allow ${origin}`}>
              Allow
            </Button>
          )}
        </li>
      ))}
    </ul>
  );
}
