/** What a text says, on a phone, with what it costs; made by the code that writes the real ones. */
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { api, the } from "../../../api/client.ts";
import { SelectField, TextArea, TextField } from "../../../ui/field.tsx";
import { Fold } from "../../../ui/fold.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Section } from "../../../ui/section.tsx";
import { Switch } from "../../../ui/switch.tsx";
import { useFileStorage } from "../../health/queries.ts";
import { onEnter } from "../enter.ts";
import { KINDS, TYPES } from "../kinds.ts";
import { useSettled } from "../settled.ts";
import { reached } from "../status/reach.ts";
import type { NoticeType, Recipient, Preview as Shown } from "../types.ts";
import { counted, price, times } from "../words.ts";
import form from "./form.module.css";
import type { Part } from "./form.tsx";
import styles from "./preview.module.css";

interface Example {
  type: NoticeType;
  customer: string;
  body: string;
}

const EXAMPLE: Example = {
  type: "new_chat",
  customer: "Maria",
  body: "Water is leaking from the boiler, can somebody come today?",
};
const NAME_CHARS_MAX = 60;
const SETTLES_AFTER_MS = 250;

export function Preview({
  value,
  set,
  faults,
  readOnly,
  recipients,
}: Part & { recipients: readonly Recipient[] }) {
  const takesFiles = Boolean(useFileStorage());
  const [example, setExample] = useState(EXAMPLE);
  const { business_name, other_scripts = "as_written" } = value;
  const typed = { business_name, other_scripts, ...example };
  const wish = JSON.parse(useSettled(JSON.stringify(typed), SETTLES_AFTER_MS)) as typeof typed;
  const { data, error } = useQuery({
    queryKey: ["preview", wish],
    queryFn: ({ signal }) => the<Shown>(api.POST("/api/v1/notifications/preview", { body: wish, signal })),
    placeholderData: keepPreviousData,
    enabled: wish.business_name.trim() !== "",
    retry: false,
  });
  return (
    <Section title="What a text says" anchor="preview">
      <div className={form.fields}>
        <figure className={styles.phone} aria-label="A text on a phone">
          <p className={styles.text} aria-busy={!data}>
            <bdi>{data?.text}</bdi>
          </p>
          <small role="status">{data && countWords(data, reached(recipients, [example.type]).length)}</small>
        </figure>
        {error && <Notice>{error.message}</Notice>}
        <TextField
          label="Texts begin with"
          maxLength={NAME_CHARS_MAX}
          readOnly={readOnly}
          value={business_name}
          error={faults.business_name}
          onChange={({ target }) => set({ business_name: target.value })}
        />
        <Switch
          label="Other alphabets as they are written"
          hint="Arabic, Chinese, Cyrillic and others cost up to two texts. Off: “New chat in Arabic”, for one."
          checked={other_scripts === "as_written"}
          disabled={readOnly}
          onChange={(on) => set({ other_scripts: on ? "as_written" : "named" })}
        />
        {takesFiles && (
          <small>
            If you answer by text, pictures arrive in the US and Canada only. To send a photo from anywhere
            else, open the link in the text.
          </small>
        )}
      </div>
      <OtherWords example={example} onChange={(change) => setExample({ ...example, ...change })} />
    </Section>
  );
}

function OtherWords({
  example,
  onChange,
}: {
  example: Example;
  onChange: (change: Partial<Example>) => void;
}) {
  return (
    <Fold title="Try other words">
      <SelectField
        label="Kind"
        value={example.type}
        onChange={({ target }) => onChange({ type: target.value as NoticeType })}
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
        onKeyDown={onEnter()}
        onChange={({ target }) => onChange({ customer: target.value })}
      />
      <TextArea
        label="Customer’s message"
        rows={3}
        maxLength={4_000}
        value={example.body}
        onChange={({ target }) => onChange({ body: target.value })}
      />
    </Fold>
  );
}

function countWords(preview: Shown, phones: number): string {
  const { segments, septets_or_units: used, max_in_segment: room, encoding, cost } = preview;
  const toAll = cost && phones > 1 ? `, ${price(times(cost, phones))} for ${phones}` : "";
  return [
    `Counts as ${counted(segments, "text")}`,
    `${used} of ${segments * room} characters`,
    cost && `${price(cost)} a phone${toAll}`,
    encoding === "UCS-2" && `With emoji or special letters a text holds ${room} characters instead of 160.`,
  ]
    .filter(Boolean)
    .join(" · ");
}
