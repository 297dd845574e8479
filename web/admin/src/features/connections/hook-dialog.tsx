/** Adds a webhook, or edits its URL and events. */
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, the } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { Button } from "../../ui/button.tsx";
import { Checkbox, Checkboxes } from "../../ui/checkbox.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { needed, useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import styles from "./page.module.css";
import { type Hook, type HookEvent, readHooksAgain } from "./queries.ts";
import { EVENT_NAMES, EVENTS } from "./words.ts";

interface Props {
  /** Omit to add a webhook. */
  hook?: Hook;
  onSaved?: (hook: Hook) => void;
  onClose: () => void;
}

export function HookDialog({ hook, onSaved, onClose }: Props) {
  const [url, setUrl] = useState(hook?.url ?? "");
  const [events, setEvents] = useState<HookEvent[]>(hook?.events ?? ["chat.started", "chat.closed"]);
  const save = useMutation({
    mutationFn: () => {
      const body = { url: url.trim(), events };
      if (!hook) return the<Hook>(api.POST("/api/v1/hooks", { body }));
      return the<Hook>(api.PATCH("/api/v1/hooks/{id}", { params: { path: { id: hook.id } }, body }));
    },
    onSuccess: async (saved) => {
      await readHooksAgain();
      onSaved?.(saved);
      onClose();
    },
  });
  const faults = {
    url: needed(url, "Enter the webhook URL from your app."),
    events: events.length === 0 ? "Select at least one event." : undefined,
  };
  const { form, errorOf, trouble } = useForm(faults, save.error, () => save.mutate());
  const isGone = Problem.is(save.error, "hook_not_found");
  const isListed = Problem.is(save.error, "hook_exists");
  return (
    <Dialog open onOpenChange={onClose} title={hook ? "Edit webhook" : "Add webhook"}>
      <form className={styles.stack} {...form}>
        <TextField
          label="Endpoint URL"
          hint="Must start with https://. Slack, Discord, and Google Chat get a one-line summary. Other endpoints get the full chat."
          inputMode="url"
          required
          autoComplete="off"
          spellCheck={false}
          value={url}
          error={errorOf("url") ?? (isListed ? trouble : undefined)}
          onChange={({ target }) => setUrl(target.value)}
        />
        <Checkboxes label="Events" error={errorOf("events")}>
          {EVENT_NAMES.map((event) => (
            <Checkbox
              key={event}
              label={EVENTS[event].name}
              hint={EVENTS[event].hint}
              checked={events.includes(event)}
              onChange={(on) => setEvents(on ? [...events, event] : events.filter((one) => one !== event))}
            />
          ))}
        </Checkboxes>
        {trouble && !isListed && (
          <Notice kind="bad">{isGone ? "Someone else removed this webhook. Add it again." : trouble}</Notice>
        )}
        <DialogActions>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" type="submit" busy={save.isPending}>
            {hook ? "Save" : "Add"}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
