/** Runs the `deskbell doctor` checks. They call external services, so they only run on demand. */
import { useMutation } from "@tanstack/react-query";
import { api, unwrap } from "../../api/client.ts";
import { Button } from "../../ui/button.tsx";
import { Disclosure } from "../../ui/disclosure.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { Findings } from "./findings.tsx";
import { sortedIssues, toFinding } from "./strings.ts";

export function Doctor() {
  const run = useMutation({ mutationFn: () => unwrap(api.GET("/api/v1/doctor")) });

  const all = run.data?.checks.map(toFinding) ?? [];
  const issues = sortedIssues(all);
  const passed = all.filter(({ severity }) => severity === "good");
  const runLabel = run.data ? "Run again" : "Run diagnostics";

  return (
    <Section
      title="Diagnostics"
      anchor="check-up"
      text="Check your setup, including your Twilio account. This won't change settings or send messages."
    >
      <div>
        <Button busy={run.isPending} onClick={() => run.mutate()}>
          {run.isPending ? "Checking…" : runLabel}
        </Button>
      </div>
      <p role="status">
        {run.data &&
          (issues.length === 0
            ? `All ${all.length} checks passed.`
            : `Found issues in ${issues.length} of ${all.length} checks.`)}
      </p>
      {run.error && <Notice kind="bad">{run.error.message}</Notice>}
      {issues.length > 0 && <Findings findings={issues} />}
      {passed.length > 0 && (
        <Disclosure title="Passed checks">
          <Findings findings={passed} />
        </Disclosure>
      )}
    </Section>
  );
}
