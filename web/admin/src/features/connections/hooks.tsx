import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Section } from "../../ui/section.tsx";
import { HookDialog } from "./hook-dialog.tsx";
import { HookRow } from "./hook-row.tsx";
import type { Hook } from "./queries.ts";

export function Hooks({ hooks }: { hooks: readonly Hook[] }) {
  const [isAdding, setAdding] = useState(false);
  /** The webhook whose URL and secret are visible. */
  const [shown, setShown] = useState<string | null>(null);
  return (
    <Section
      title="Webhooks"
      anchor="webhooks"
      text="Send chat events to Slack, Zapier, or your own app."
      actions={
        <Button look="quiet" onClick={() => setAdding(true)}>
          Add webhook
        </Button>
      }
    >
      {hooks.length > 0 && (
        <ul className="lines">
          {hooks.map((hook) => (
            <HookRow
              key={hook.id}
              hook={hook}
              isShown={shown === hook.id}
              onShow={(show) => setShown(show ? hook.id : null)}
            />
          ))}
        </ul>
      )}
      {isAdding && (
        <HookDialog
          onSaved={({ id, sentence_only }) => setShown(sentence_only ? null : id)}
          onClose={() => setAdding(false)}
        />
      )}
    </Section>
  );
}
