/** Adds a webhook, or edits its URL and events. */

import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { Checkbox, CheckboxGroup } from "../../ui/checkbox.tsx";
import { Dialog, FormActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import styles from "./page.module.css";
import { refetchWebhooks, type Webhook, type WebhookEvent } from "./queries.ts";
import { EVENT_NAMES, EVENTS } from "./strings.ts";

interface Props {
  /** Omit to add a webhook. */
  webhook?: Webhook;
  onSaved?: (webhook: Webhook) => void;
  onClose: () => void;
}

export function WebhookDialog({ webhook, onSaved, onClose }: Props) {
  const [url, setUrl] = useState(webhook?.url ?? "");
  const [events, setEvents] = useState<WebhookEvent[]>(webhook?.events ?? ["chat.started", "chat.closed"]);
  const save = useMutation({
    mutationFn: () => {
      const body = { url: url.trim(), events };
      if (!webhook) return unwrap<Webhook>(api.POST("/api/v1/hooks", { body }));
      return unwrap<Webhook>(api.PATCH("/api/v1/hooks/{id}", { params: { path: { id: webhook.id } }, body }));
    },
    onSuccess: async (saved) => {
      await refetchWebhooks();
      onSaved?.(saved);
      onClose();
    },
  });
  const errors = {
    url: validateRequired(url, "Enter the webhook URL from your app."),
    events: events.length === 0 ? "Select at least one event." : undefined,
  };
  const { form, errorOf, formError } = useForm(errors, save.error, () => save.mutate());
  const isDeleted = Problem.is(save.error, "hook_not_found");
  const isDuplicate = Problem.is(save.error, "hook_exists");
  return (
    <Dialog open onOpenChange={onClose} title={webhook ? "Edit webhook" : "Add webhook"}>
      <form className={styles.stack} {...form}>
        <TextField
          label="Endpoint URL"
          hint="Must start with https://. Slack, Discord, and Google Chat get a one-line summary. Other endpoints get the full chat."
          inputMode="url"
          required
          autoComplete="off"
          spellCheck={false}
          value={url}
          error={errorOf("url") ?? (isDuplicate ? formError : undefined)}
          onChange={({ target }) => setUrl(target.value)}
        />
        <CheckboxGroup label="Events" error={errorOf("events")}>
          {EVENT_NAMES.map((event) => (
            <Checkbox
              key={event}
              label={EVENTS[event].name}
              hint={EVENTS[event].hint}
              checked={events.includes(event)}
              onChange={(on) =>
                setEvents(on ? [...events, event] : events.filter((other) => other !== event))
              }
            />
          ))}
        </CheckboxGroup>
        {formError && !isDuplicate && (
          <Notice kind="bad">
            {isDeleted ? "Someone else removed this webhook. Add it again." : formError}
          </Notice>
        )}
        <FormActions submitLabel={webhook ? "Save" : "Add"} busy={save.isPending} onCancel={onClose} />
      </form>
    </Dialog>
  );
}
