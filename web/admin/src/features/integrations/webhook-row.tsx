/** A webhook's status and actions. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button, buttonClass } from "../../ui/button.tsx";
import { CopyBox } from "../../ui/clipboard.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { Disclosure } from "../../ui/disclosure.tsx";
import { Icon } from "../../ui/icon.tsx";
import { MenuButton } from "../../ui/menu-button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { TimeAgo } from "../../ui/relative-time.tsx";
import { toastError } from "../../ui/toast.tsx";
import styles from "./page.module.css";
import { refetchLogs, refetchWebhooks, type Webhook } from "./queries.ts";
import { SharedSecret } from "./shared-secret.tsx";
import { DISABLED_REASONS, eventName, webhookHost } from "./strings.ts";
import { WebhookDialog } from "./webhook-dialog.tsx";
import { TestResult, WebhookLog } from "./webhook-log.tsx";

interface Props {
  webhook: Webhook;
  /** Whether the full URL and secret are visible. */
  isRevealed: boolean;
  onReveal: (show: boolean) => void;
}

/** If a teammate already removed the webhook, it just disappears from the list. */
function ignoreNotFound(error: unknown): void {
  if (!Problem.is(error, "hook_not_found")) {
    throw error;
  }
}

export function WebhookRow({ webhook, isRevealed, onReveal }: Props) {
  const { id, url, events, secret, old_secret_until, sentence_only, failing_since, off_reason } = webhook;
  const host = webhookHost(webhook);
  const params = { path: { id } };
  const [dialog, setDialog] = useState<"change" | "remove" | null>(null);

  const update = (request: Promise<unknown>) => request.catch(ignoreNotFound).then(refetchWebhooks);
  const toggle = useMutation({
    mutationFn: (on: boolean) => update(api.PATCH("/api/v1/webhooks/{id}", { params, body: { on } })),
    onError: (error, on) => toastError(`Couldn't turn ${on ? "on" : "off"} webhook`, error),
  });
  const test = useMutation({
    mutationFn: () => unwrap(api.POST("/api/v1/webhooks/{id}/test", { params })),
    onSuccess: refetchLogs,
    onError: (error) => {
      toastError("Couldn't send test", error);
      void refetchWebhooks();
    },
  });

  return (
    <li>
      <div className={styles.webhook} role="group" aria-label={host}>
        <div className={`${styles.head} flush`}>
          <span className={`row-text ${styles.summary}`}>
            <span className={styles.name}>
              {host}
              {off_reason && <Badge tone={off_reason === "by_hand" ? "plain" : "bad"}>Off</Badge>}
            </span>
            <small>{events.map(eventName).join(" · ")}</small>
          </span>
          <MenuButton
            className={buttonClass("icon")}
            label={`More actions for ${host}`}
            align="end"
            entries={[
              [
                { icon: "edit", label: "Edit…", run: () => setDialog("change") },
                !off_reason && { icon: "pause", label: "Turn off", run: () => toggle.mutate(false) },
              ],
              [{ icon: "trash", label: "Remove…", danger: true, run: () => setDialog("remove") }],
            ]}
          >
            <Icon name="more" />
          </MenuButton>
        </div>
        {off_reason && (
          <Notice kind={off_reason === "by_hand" ? "plain" : "warning"}>
            {DISABLED_REASONS[off_reason]}
          </Notice>
        )}
        {webhook.exposes_chats && (
          <Notice kind="warning">
            This webhook publishes whole chats to ntfy, including phone numbers and email addresses. Edit it
            and change the format to Plain text.
          </Notice>
        )}
        {!off_reason && failing_since && (
          <Notice kind="warning">
            <p>
              This webhook started failing <TimeAgo at={failing_since} />. Check the log for details. We'll
              turn it off after five days of failures.
            </p>
          </Notice>
        )}
        <div className={styles.buttons}>
          {off_reason && (
            <Button small busy={toggle.isPending} onClick={() => toggle.mutate(true)}>
              Turn on
            </Button>
          )}
          <Button small busy={test.isPending} onClick={() => test.mutate()}>
            Send test
          </Button>
          <Button small variant="quiet" aria-expanded={isRevealed} onClick={() => onReveal(!isRevealed)}>
            {isRevealed ? "Hide" : "Show"} {sentence_only ? "URL" : "URL and secret"}
          </Button>
        </div>
        <TestResult webhookId={id} testId={test.data?.id} />
        {isRevealed && <CopyBox text={url} subject="the URL" />}
        {isRevealed && !sentence_only && (
          <SharedSecret
            secret={secret}
            previousExpiresAt={old_secret_until}
            purpose="Use this secret to verify request signatures, following the Standard Webhooks spec."
            rotate={() => update(api.POST("/api/v1/webhooks/{id}/secret", { params }))}
          />
        )}
        <Disclosure title="Log" lazy>
          <WebhookLog webhookId={id} />
        </Disclosure>
      </div>
      {dialog === "change" && <WebhookDialog webhook={webhook} onClose={() => setDialog(null)} />}
      <ConfirmDialog
        open={dialog === "remove"}
        onClose={() => setDialog(null)}
        title={`Remove ${host}?`}
        action="Remove"
        onConfirm={() => update(api.DELETE("/api/v1/webhooks/{id}", { params }))}
      >
        This endpoint will stop receiving events. Its secret and log will be deleted.
      </ConfirmDialog>
    </li>
  );
}
