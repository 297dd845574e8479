import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Section } from "../../ui/section.tsx";
import type { Webhook } from "./queries.ts";
import { WebhookDialog } from "./webhook-dialog.tsx";
import { WebhookRow } from "./webhook-row.tsx";

export function WebhooksSection({ webhooks }: { webhooks: readonly Webhook[] }) {
  const [isAdding, setAdding] = useState(false);
  /** The webhook whose URL and secret are visible. */
  const [revealedId, setRevealedId] = useState<string | null>(null);

  return (
    <Section
      title="Webhooks"
      anchor="webhooks"
      text="Send chat events to Slack, Zapier, or your own app."
      actions={
        <Button variant="quiet" onClick={() => setAdding(true)}>
          Add webhook
        </Button>
      }
    >
      {webhooks.length > 0 && (
        <ul className="lines">
          {webhooks.map((webhook) => (
            <WebhookRow
              key={webhook.id}
              webhook={webhook}
              isRevealed={revealedId === webhook.id}
              onReveal={(show) => setRevealedId(show ? webhook.id : null)}
            />
          ))}
        </ul>
      )}
      {isAdding && (
        <WebhookDialog
          onSaved={({ id, sentence_only }) => setRevealedId(sentence_only ? null : id)}
          onClose={() => setAdding(false)}
        />
      )}
    </Section>
  );
}
