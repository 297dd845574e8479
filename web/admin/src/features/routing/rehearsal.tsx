/** Previews who would be notified, including unsaved changes. */
import type { Schemas } from "@deskbell/api-client/admin";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { api, the } from "../../api/client.ts";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { Spinner } from "../../ui/spinner.tsx";
import { dutyQuery } from "../duty/data.ts";
import { useSettled } from "../notifications/settled.ts";
import { Answer } from "./answer.tsx";
import { refusedBy } from "./faults.ts";
import type { Part } from "./form.tsx";
import styles from "./page.module.css";
import { Ask, firstQuestion } from "./question.tsx";
import type { Rehearsed } from "./types.ts";
import { wallClock } from "./wall-clock.ts";

const ASKED_AFTER_MS = 300;

export function Rehearsal({ stored, value, faults, recipients, isDirty }: Part & { isDirty: boolean }) {
  const zone = stored.time_zone ?? "UTC";
  const [today] = useState(() => wallClock(Date.now(), zone));
  const [question, setQuestion] = useState(() => firstQuestion(today));
  const hasGroups = value.groups.length > 1;
  const isWhole = question.date !== "" && question.time !== "";
  const isWrong = isDirty && Object.keys(faults).length > 0;
  const body: Schemas["RehearsalQuestion"] = {
    at: `${question.date}T${question.time}`,
    message: question.message,
    page_url: (hasGroups && question.page.trim()) || null,
    ...(isDirty && { routing: value }),
  };
  const canAsk = isWhole && !isWrong && recipients.length > 0;
  const wanted = canAsk ? JSON.stringify(body) : "";
  const asked = useSettled(wanted, ASKED_AFTER_MS);
  const { data, error, refetch, isPlaceholderData } = useQuery({
    // Nested under the on-call key, so on-call changes invalidate the preview.
    queryKey: [...dutyQuery.queryKey, "rehearsal", stored.version, asked],
    queryFn: ({ signal }) =>
      the<Rehearsed>(api.POST("/api/v1/routing/rehearse", { body: JSON.parse(asked), signal })),
    enabled: asked !== "",
    staleTime: 0,
    placeholderData: keepPreviousData,
  });
  const [refusal] = Object.values(refusedBy(error));
  return (
    <Section
      title="Routing preview"
      anchor="rehearsal"
      text={`See who would be notified if no one replies${isDirty ? ", based on your unsaved changes" : ""}. Nothing is sent.`}
    >
      <div className={styles.stack}>
        <Ask question={question} onChange={setQuestion} today={today} zone={zone} hasGroups={hasGroups} />
        {recipients.length === 0 && (
          <p>
            There are no recipients to notify yet.{" "}
            <Link to="/notifications" hash="people">
              Add a phone number
            </Link>
          </p>
        )}
        {!isWhole && <p>Choose a date and time.</p>}
        {isWrong && <p>Fix the highlighted fields to see the preview.</p>}
        {canAsk && error && (
          <Notice kind="bad">
            <p>{refusal ? `Couldn't load the preview. ${refusal}` : error.message}</p>
            {!refusal && (
              <Button small onClick={() => void refetch()}>
                Try again
              </Button>
            )}
          </Notice>
        )}
        {canAsk && !error && !data && <Spinner label="Loading preview…" />}
        {canAsk && !error && data && (
          <Answer
            rehearsed={data}
            stored={stored}
            hasGroups={hasGroups}
            isOld={isPlaceholderData || asked !== wanted}
          />
        )}
      </div>
    </Section>
  );
}
