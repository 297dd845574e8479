/** Previews a text and its cost, using the same server code as real texts. */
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
  body: "My water heater is leaking. Can someone come out today?",
};
const SETTLES_AFTER_MS = 250;

export function Preview({ value, set, readOnly, recipients }: Part & { recipients: readonly Recipient[] }) {
  const takesFiles = Boolean(useFileStorage());
  const [example, setExample] = useState(EXAMPLE);
  const { business_name, other_scripts = "as_written" } = value;
  const typed = { business_name, other_scripts, ...example };
  const wish = JSON.parse(useSettled(JSON.stringify(typed), SETTLES_AFTER_MS)) as typeof typed;
  const { data, error } = useQuery({
    queryKey: ["preview", wish],
    queryFn: ({ signal }) => the<Shown>(api.POST("/api/v1/notifications/preview", { body: wish, signal })),
    placeholderData: keepPreviousData,
    retry: false,
  });
  return (
    <Section title="Text preview" anchor="preview">
      <div className={form.fields}>
        <figure className={styles.phone} aria-label="Sample text message">
          <p className={styles.text} aria-busy={!data}>
            <bdi>{data?.text}</bdi>
          </p>
          <small role="status">{data && countWords(data, reached(recipients, [example.type]).length)}</small>
        </figure>
        {error && <Notice>{error.message}</Notice>}
        <Switch
          label="Include non-Latin text"
          hint="Messages in Arabic, Chinese, Cyrillic, and other scripts can count as two texts. Turn this off to get one text, like “New chat in Arabic.”"
          checked={other_scripts === "as_written"}
          disabled={readOnly}
          onChange={(on) => set({ other_scripts: on ? "as_written" : "named" })}
        />
        {takesFiles && (
          <small>
            You can only reply with a photo by text in the US and Canada. In other countries, open the link in
            the text to send one.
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
    <Fold title="Edit sample message">
      <SelectField
        label="Notification type"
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
        label="Customer name"
        maxLength={100}
        value={example.customer}
        onKeyDown={onEnter()}
        onChange={({ target }) => onChange({ customer: target.value })}
      />
      <TextArea
        label="Customer message"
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
    cost && `${price(cost)} per recipient${toAll}`,
    encoding === "UCS-2" &&
      `Emoji and special characters limit each text to ${room} characters instead of 160.`,
  ]
    .filter(Boolean)
    .join(" · ");
}
