/** What a text says, on a phone, with what it costs; made by the code that writes the real ones. */
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useDeferredValue, useEffect, useState } from "react";
import { api, the } from "../../../api/client.ts";
import { SelectField, TextArea, TextField } from "../../../ui/field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Switch } from "../../../ui/switch.tsx";
import { KINDS, TYPES } from "../kinds.ts";
import type { NoticeType, Recipient, Settings, Preview as Shown } from "../types.ts";
import { counted, price, times } from "../words.ts";
import { useDraft } from "./draft.ts";
import { reached } from "./master.tsx";
import styles from "./preview.module.css";
import { useSaving } from "./saving.tsx";
import { SettingsCard } from "./settings-card.tsx";

const EXAMPLE = { customer: "Maria", body: "Water is leaking from the boiler, can somebody come today?" };
const NAME_CHARS_MAX = 60;

interface Props {
  settings: Settings;
  recipients: readonly Recipient[];
  readOnly: boolean;
}

export function Preview({ settings, recipients, readOnly }: Props) {
  const draft = useDraft(settings);
  const [type, setType] = useState<NoticeType>("new_chat");
  const [example, setExample] = useState(EXAMPLE);
  const { business_name } = draft.value;
  const saving = useSaving();
  const other_scripts = saving.pending?.other_scripts ?? settings.other_scripts ?? "as_written";
  const wish = useSettled({ type, business_name, other_scripts, ...example });
  const { data, error } = useQuery({
    queryKey: ["preview", wish],
    queryFn: ({ signal }) => the<Shown>(api.POST("/api/v1/notifications/preview", { body: wish, signal })),
    placeholderData: keepPreviousData,
    enabled: wish.business_name.trim() !== "",
    retry: false,
  });
  const wrong = business_name.trim() === "" ? "A text needs a name to begin with." : undefined;
  return (
    <SettingsCard title="What a text says" draft={draft} invalid={wrong !== undefined}>
      {(problems) => (
        <>
          <Phone preview={data} />
          {error && <Notice>{error.message}</Notice>}
          {data && <Count preview={data} phones={reached(recipients, [type]).length} />}
          <TextField
            label="Texts begin with"
            maxLength={NAME_CHARS_MAX}
            readOnly={readOnly}
            value={business_name}
            error={wrong ?? problems.business_name}
            onChange={({ target }) => draft.set({ business_name: target.value })}
          />
          <Switch
            label="Other alphabets as they are written"
            hint="Arabic, Chinese, Cyrillic and others, in up to two segments. Off: “New chat in Arabic”, in one."
            checked={other_scripts === "as_written"}
            disabled={readOnly}
            onChange={(on) => saving.save({ other_scripts: on ? "as_written" : "named" })}
          />
          {saving.trouble && <Notice kind="bad">{saving.trouble}</Notice>}
          {saving.dialog}
          <details className={styles.example}>
            <summary>Try other words</summary>
            <SelectField
              label="Kind"
              value={type}
              onChange={({ target }) => setType(target.value as NoticeType)}
            >
              {TYPES.map((one) => (
                <option key={one} value={one}>
                  {KINDS[one].title}
                </option>
              ))}
            </SelectField>
            <TextField
              label="Customer’s name"
              maxLength={100}
              value={example.customer}
              onChange={({ target }) => setExample({ ...example, customer: target.value })}
            />
            <TextArea
              label="Customer’s message"
              rows={3}
              maxLength={4_000}
              value={example.body}
              onChange={({ target }) => setExample({ ...example, body: target.value })}
            />
          </details>
        </>
      )}
    </SettingsCard>
  );
}

function Phone({ preview }: { preview: Shown | undefined }) {
  return (
    <figure className={styles.phone} aria-label="A text on a phone">
      <p className={styles.bubble} aria-busy={!preview}>
        <bdi>{preview?.text ?? " "}</bdi>
      </p>
    </figure>
  );
}

function Count({ preview, phones }: { preview: Shown; phones: number }) {
  const { segments, septets_or_units: used, max_in_segment: room, encoding, cost } = preview;
  const toAll = cost && phones > 1 ? price(times(cost, phones)) : null;
  return (
    <p className={styles.count} role="status">
      <strong>{counted(segments, "segment")}</strong>
      <span>
        {used} of {segments * room} characters
      </span>
      {cost && (
        <span>
          {price(cost)} a phone{toAll && `, ${toAll} for ${phones}`}
        </span>
      )}
      {encoding === "UCS-2" && (
        <span className={styles.aside}>
          Some characters are outside the alphabet of texts: a segment holds {room} instead of 160.
        </span>
      )}
    </p>
  );
}

const SETTLES_AFTER_MS = 250;

/** The value once nobody has typed for a moment. */
function useSettled<Value>(value: Value): Value {
  const latest = useDeferredValue(JSON.stringify(value));
  const [settled, setSettled] = useState(latest);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(latest), SETTLES_AFTER_MS);
    return () => clearTimeout(timer);
  }, [latest]);
  return JSON.parse(settled) as Value;
}
