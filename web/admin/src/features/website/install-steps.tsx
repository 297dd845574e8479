/** The widget snippet and where to paste it on each platform. */
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { CopyBox } from "../../ui/copy.tsx";
import { SelectField } from "../../ui/field.tsx";
import { Notice } from "../../ui/notice.tsx";
import { BUILDERS, type Builder } from "./builders.ts";
import { SnippetIsLocal } from "./local-only.tsx";
import styles from "./page.module.css";
import { snippetQuery } from "./queries.ts";

const NAMES = BUILDERS.map(({ name }) => name).toSpliced(-1, 0, "React or Next.js");

const LAST_STEP = "Visit your website, then come back here and click Allow if prompted.";

export function InstallSteps() {
  const [chosen, choose] = useState(BUILDERS[0].name);
  const { data, error } = useQuery(snippetQuery);
  if (!data) return error && <Notice kind="bad">{error.message}</Notice>;
  const builder = BUILDERS.find(({ name }) => name === chosen);
  return (
    <div className={styles.fields}>
      {data.local_only && <SnippetIsLocal />}
      <div className={styles.narrow}>
        <SelectField label="Website platform" value={chosen} onChange={({ target }) => choose(target.value)}>
          {NAMES.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </SelectField>
      </div>
      {builder ? (
        <Pasting line={data.html} builder={builder} />
      ) : (
        <>
          <p>Run this in your project and commit the downloaded file.</p>
          <CopyBox text={data.react_install} what="the commands" />
          <p>
            Then add this to your root layout, such as app/layout.tsx. If customers log in to your website,
            pass their name. Pass loggedOut after they log out.
          </p>
          <CopyBox text={data.react} what="the component" />
          <p>{LAST_STEP}</p>
        </>
      )}
    </div>
  );
}

function Pasting({ line, builder: { name, steps, mind } }: { line: string; builder: Builder }) {
  return (
    <>
      <CopyBox text={line} what="the snippet" />
      <ol className={styles.steps} aria-label={`Steps for ${name}`}>
        {steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
        <li>{LAST_STEP}</li>
      </ol>
      <small>{mind}</small>
    </>
  );
}
