/** Manages the secret URL that turns form submissions into chats. */
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { Button } from "../../ui/button.tsx";
import { CopyBox } from "../../ui/clipboard.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { Notice } from "../../ui/notice.tsx";
import { TimeAgo } from "../../ui/relative-time.tsx";
import { Section } from "../../ui/section.tsx";
import { toastError } from "../../ui/toast.tsx";
import { FormFields } from "./form-fields.tsx";
import { FormRecipes } from "./form-recipes.tsx";
import styles from "./page.module.css";
import { type ContactForms, contactFormsQuery } from "./queries.ts";

export function ContactFormsSection({ forms }: { forms: ContactForms }) {
  const { enabled, last_submission_at, has_encoding_errors } = forms;
  const [url, setUrl] = useState<string | null>();
  const [confirming, setConfirming] = useState<"replace" | "turnOff">();

  const update = async (request: Promise<{ data?: ContactForms }>) => {
    const { url, ...status } = await unwrap(request);
    setUrl(url);
    queryClient.setQueryData(contactFormsQuery.queryKey, status);
  };
  const createUrl = () => update(api.POST("/api/v1/contact-forms"));
  const create = useMutation({
    mutationFn: createUrl,
    onError: (error) => toastError("Couldn't create the URL", error),
  });
  const onClose = () => setConfirming(undefined);

  return (
    <Section
      title="Contact forms"
      anchor="contact-forms"
      text="Turn your website's form submissions into chats, with the usual notifications."
    >
      {url && (
        <>
          <small>Copy this URL now, because we can't show it again. Never include it in a web page.</small>
          <CopyBox text={url} subject="the form URL" />
        </>
      )}
      <div className={styles.buttons}>
        <Button
          small
          busy={create.isPending}
          onClick={() => (enabled ? setConfirming("replace") : create.mutate())}
        >
          {enabled ? "Replace URL" : "Create URL"}
        </Button>
        {enabled && (
          <>
            <Button small variant="gray" onClick={() => setConfirming("turnOff")}>
              Turn off
            </Button>
            <small>
              Last submission: {last_submission_at ? <TimeAgo at={last_submission_at} /> : "none yet"}
            </small>
          </>
        )}
      </div>
      {has_encoding_errors && (
        <Notice kind="warning">
          <p>
            The last submission was saved, but some characters were lost, so an urgent keyword can be missed.
            Your form doesn't send UTF-8, and doesn't say what it sends instead. Switch it to UTF-8, or{" "}
            <a href="/manual/integrations.html#character-encoding" target="_blank" rel="noreferrer">
              declare its encoding
            </a>
            .
          </p>
        </Notice>
      )}
      {enabled && last_submission_at && <FormFields lastSubmissionAt={last_submission_at} />}
      {enabled && <FormRecipes url={url ?? "YOUR_FORM_URL"} />}
      <ConfirmDialog
        open={confirming === "replace"}
        onClose={onClose}
        title="Replace the URL?"
        action="Replace"
        onConfirm={createUrl}
      >
        Your forms won't start chats until you give them the new URL.
      </ConfirmDialog>
      <ConfirmDialog
        open={confirming === "turnOff"}
        onClose={onClose}
        title="Turn off contact forms?"
        action="Turn off"
        onConfirm={() => update(api.DELETE("/api/v1/contact-forms"))}
      >
        Remove the URL from your forms first, or they may show customers an error.
      </ConfirmDialog>
    </Section>
  );
}
