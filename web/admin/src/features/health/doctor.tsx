/** Runs the `deskbell doctor` checks. They call external services, so they only run on demand. */
import { useMutation } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";
import { Button } from "../../ui/button.tsx";
import { Fold } from "../../ui/fold.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { Findings } from "./findings.tsx";
import { findingOf, troublesIn } from "./words.ts";

export function Doctor() {
  const run = useMutation({ mutationFn: () => the(api.GET("/api/v1/doctor")) });
  const all = run.data?.checks.map((check) => findingOf(check.name, check)) ?? [];
  const troubles = troublesIn(all);
  const good = all.filter(({ standing }) => standing === "good");
  return (
    <Section
      title="Diagnostics"
      anchor="check-up"
      text="Check your setup, including your Twilio account. This won't change settings or send messages."
    >
      <div>
        <Button busy={run.isPending} onClick={() => run.mutate()}>
          {run.isPending ? "Checking…" : run.data ? "Run again" : "Run diagnostics"}
        </Button>
      </div>
      <p role="status">
        {run.data &&
          (troubles.length === 0
            ? `All ${all.length} checks passed.`
            : `Found issues in ${troubles.length} of ${all.length} checks.`)}
      </p>
      {run.error && <Notice kind="bad">{run.error.message}</Notice>}
      {troubles.length > 0 && <Findings findings={troubles} />}
      {good.length > 0 && (
        <Fold title="Passed checks">
          <Findings findings={good} />
        </Fold>
      )}
    </Section>
  );
}
