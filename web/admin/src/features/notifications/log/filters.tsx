/** Delivery log filters: date, search text, status, type, and recipient. */
import { useQuery } from "@tanstack/react-query";
import { useEffect, useEffectEvent, useState } from "react";
import { buttonClass } from "../../../ui/button.tsx";
import { SelectField, TextField } from "../../../ui/field.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { MenuButton } from "../../../ui/menu-button.tsx";
import { recipientsQuery } from "../data.ts";
import { onEnter } from "../enter.ts";
import { KIND_NAMES, KINDS } from "../kinds.ts";
import { type NotificationsSearch, notificationsSearch, SEARCH_CHARS_MAX } from "../search.ts";
import { useSettled } from "../settled.ts";
import { STEP_WORDS, STEPS } from "../words.ts";
import { dateOf, daysLabel, isOneDay, SPANS } from "./days.ts";
import styles from "./log.module.css";

/** An empty value clears that filter. */
export type Narrow = (change: { [Key in keyof NotificationsSearch]?: string | boolean }) => void;

interface Props {
  search: NotificationsSearch;
  narrow: Narrow;
}

export function DaysMenu({ search: { days, missed }, narrow }: Props) {
  const span = (id: string) => ({
    label: daysLabel(id),
    checked: id === (days ?? ""),
    run: () => narrow({ days: id }),
  });
  const oneDay = {
    label: "Choose a date…",
    checked: isOneDay(days),
    run: () => narrow({ days: isOneDay(days) ? days : dateOf(Date.now()) }),
  };
  return (
    <MenuButton
      className={buttonClass("quiet")}
      align="end"
      entries={[
        [...Object.keys(SPANS).map(span), oneDay, span("")],
        [
          { label: "All notifications", checked: !missed, run: () => narrow({ missed: false }) },
          {
            label: "Undelivered only",
            checked: missed === true,
            run: () => narrow({ missed: true }),
          },
        ],
      ]}
    >
      {daysLabel(days)}
      {missed && " · undelivered"}
      <Icon name="down" size={16} />
    </MenuButton>
  );
}

export function DayField({ search: { days }, narrow }: Props) {
  // A partly typed date isn't a valid filter yet.
  const [unfinished, setUnfinished] = useState<string | null>(null);
  if (!isOneDay(days)) return null;
  return (
    <div className={styles.choices}>
      <TextField
        label="Date"
        type="date"
        value={unfinished ?? days}
        onKeyDown={onEnter()}
        onBlur={() => setUnfinished(null)}
        onChange={({ target: { value } }) => {
          setUnfinished(value);
          if (notificationsSearch({ days: value }).days) narrow({ days: value });
        }}
      />
    </div>
  );
}

const SEARCHED_AFTER_MS = 300;

export function SearchFields({ search, narrow, autoFocus }: Props & { autoFocus: boolean }) {
  const { data: recipients = [] } = useQuery(recipientsQuery);
  const [typed, setTyped] = useState(search.q ?? "");
  const settled = useSettled(typed.trim(), SEARCHED_AFTER_MS);
  const look = useEffectEvent((q: string) => q !== (search.q ?? "") && narrow({ q }));
  useEffect(() => void look(settled), [settled]);
  const choice = (label: string, key: "step" | "kind" | "recipient_id", options: [string, string][]) => (
    <SelectField
      label={label}
      value={search[key] ?? ""}
      onChange={({ target }) => narrow({ [key]: target.value })}
    >
      <option value="">All</option>
      {options.map(([value, words]) => (
        <option key={value} value={value}>
          {words}
        </option>
      ))}
    </SelectField>
  );
  return (
    <search className={styles.search}>
      <TextField
        label="Name, number, or email"
        type="search"
        autoComplete="off"
        autoFocus={autoFocus}
        maxLength={SEARCH_CHARS_MAX}
        value={typed}
        onKeyDown={onEnter()}
        onChange={({ target }) => setTyped(target.value)}
      />
      <div className={styles.choices}>
        {choice(
          "Status",
          "step",
          STEPS.map((step) => [step, STEP_WORDS[step].title]),
        )}
        {choice(
          "Type",
          "kind",
          KIND_NAMES.map((kind) => [kind, KINDS[kind].title]),
        )}
        {choice(
          "Sent to",
          "recipient_id",
          recipients.map(({ id, name }) => [id, name]),
        )}
      </div>
    </search>
  );
}
