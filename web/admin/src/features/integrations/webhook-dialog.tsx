/** Adds a webhook, or edits its URL, format, credentials, and events. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { useChangedValues } from "../../settings/use-changed-values.ts";
import { Checkbox, CheckboxGroup } from "../../ui/checkbox.tsx";
import { Dialog, FormActions } from "../../ui/dialog.tsx";
import { SelectField, TextField } from "../../ui/field.tsx";
import { useForm, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { refetchWebhooks, type Webhook, type WebhookEvent } from "./queries.ts";
import { EVENT_NAMES, EVENTS } from "./strings.ts";
import {
  isAuthUnchanged,
  toAuth,
  toAuthDraft,
  validateAuth,
  WebhookAuthFields,
} from "./webhook-auth-fields.tsx";

type Format = NonNullable<Webhook["format"]> | "automatic";

const FORMATS: Readonly<Record<Format, { name: string; hint: string }>> = {
  automatic: {
    name: "Choose from the URL",
    hint: "ntfy.sh, Slack, Discord, and Google Chat get a one-line summary. Other endpoints get the full chat.",
  },
  json: {
    name: "JSON",
    hint: "Slack, Discord, and Google Chat get a one-line summary. Other endpoints get the full chat.",
  },
  text: { name: "Plain text (ntfy)", hint: "A one-line summary with a link to the chat." },
  adaptive_card: {
    name: "Adaptive Card (Microsoft Teams)",
    hint: "A one-line summary with a button that opens the chat.",
  },
};

interface Props {
  /** Omit to add a webhook. */
  webhook?: Webhook;
  onSaved?: (webhook: Webhook) => void;
  onClose: () => void;
}

export function WebhookDialog({ webhook: latest, onSaved, onClose }: Props) {
  // Edits are relative to the webhook as it was when the dialog opened.
  const [webhook] = useState(latest);
  const [url, setUrl] = useState(webhook?.url ?? "");
  const [events, setEvents] = useState<WebhookEvent[]>(webhook?.events ?? ["chat.started", "chat.closed"]);
  const [format, setFormat] = useState<Format>(webhook?.format ?? "automatic");
  const [auth, setAuth] = useState(toAuthDraft(webhook?.auth));

  const keepsAuth = isAuthUnchanged(auth, webhook?.auth);
  const endpoint = { url: url.trim(), events };
  const changed = useChangedValues(endpoint);
  // Without a format, the server would choose one for a new URL.
  const sendsFormat = format !== "automatic" && (format !== webhook?.format || "url" in changed);

  const save = useMutation({
    mutationFn: () => {
      const options = { ...(sendsFormat && { format }), ...(!keepsAuth && { auth: toAuth(auth) }) };
      if (!webhook) {
        return unwrap<Webhook>(api.POST("/api/v1/webhooks", { body: { ...endpoint, ...options } }));
      }

      const body = { ...changed, ...options };
      return unwrap<Webhook>(
        api.PATCH("/api/v1/webhooks/{id}", { params: { path: { id: webhook.id } }, body }),
      );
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
    ...validateAuth(auth, keepsAuth),
  };
  const { form, errorOf, formError } = useForm(errors, save.error, () => save.mutate());
  const isDeleted = Problem.is(save.error, "hook_not_found");
  const isDuplicate = Problem.is(save.error, "hook_exists");

  return (
    <Dialog open onClose={onClose} title={webhook ? "Edit webhook" : "Add webhook"}>
      <form className="stack" {...form}>
        <TextField
          label="Endpoint URL"
          hint="Must start with https://."
          inputMode="url"
          required
          autoComplete="off"
          spellCheck={false}
          value={url}
          error={errorOf("url") ?? (isDuplicate ? formError : undefined)}
          onChange={({ target }) => setUrl(target.value)}
        />
        <SelectField
          label="Format"
          hint={FORMATS[format].hint}
          value={format}
          onChange={({ target }) => setFormat(target.value as Format)}
        >
          {Object.entries(FORMATS)
            .filter(([id]) => !webhook || id !== "automatic")
            .map(([id, { name }]) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
        </SelectField>
        <WebhookAuthFields value={auth} isUnchanged={keepsAuth} errorOf={errorOf} onChange={setAuth} />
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
