/** The widget snippet and where to paste it on each platform. */
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { CopyBox } from "../../ui/clipboard.tsx";
import { SelectField } from "../../ui/field.tsx";
import { Notice } from "../../ui/notice.tsx";
import { LocalSnippetWarning } from "./localhost-warnings.tsx";
import styles from "./page.module.css";
import { snippetQuery } from "./queries.ts";
import { SITE_BUILDERS, type SiteBuilder } from "./site-builders.ts";

const PLATFORMS = SITE_BUILDERS.map(({ name }) => name).toSpliced(-1, 0, "React or Next.js");

const LAST_STEP = "Visit your website, then come back here and click Allow if prompted.";

export function InstallSteps() {
  const [platform, setPlatform] = useState(SITE_BUILDERS[0].name);
  const { data, error } = useQuery(snippetQuery);
  if (!data) {
    return error && <Notice kind="bad">{error.message}</Notice>;
  }

  const builder = SITE_BUILDERS.find(({ name }) => name === platform);
  return (
    <div className="stack">
      {data.local_only && <LocalSnippetWarning />}
      <div className={styles.narrow}>
        <SelectField
          label="Website platform"
          value={platform}
          onChange={({ target }) => setPlatform(target.value)}
        >
          {PLATFORMS.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </SelectField>
      </div>
      {builder ? (
        <SnippetSteps snippet={data.html} builder={builder} />
      ) : (
        <>
          <p>Run this in your project and commit the downloaded file.</p>
          <CopyBox text={data.react_install} subject="the commands" />
          <p>
            Then add this to your root layout, such as app/layout.tsx. If customers log in to your website,
            pass their name. Pass loggedOut after they log out.
          </p>
          <CopyBox text={data.react} subject="the component" />
          <p>{LAST_STEP}</p>
        </>
      )}
    </div>
  );
}

function SnippetSteps({
  snippet,
  builder: { name, steps, caveat },
}: {
  snippet: string;
  builder: SiteBuilder;
}) {
  return (
    <>
      <CopyBox text={snippet} subject="the snippet" />
      <ol className={styles.steps} aria-label={`Steps for ${name}`}>
        {steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
        <li>{LAST_STEP}</li>
      </ol>
      <small>{caveat}</small>
    </>
  );
}
