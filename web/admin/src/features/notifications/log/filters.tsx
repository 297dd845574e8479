/** Delivery log filters: date, search text, status, type, and recipient. */

import { toDateInputValue } from "@deskbell/core/time/calendar.ts";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useEffectEvent, useState } from "react";
import { buttonClass } from "../../../ui/button.tsx";
import { SelectField, TextField } from "../../../ui/field.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { MenuButton } from "../../../ui/menu-button.tsx";
import { KIND_NAMES, NOTICE_KINDS } from "../notice-kinds.ts";
import { onEnter } from "../on-enter.ts";
import { recipientsQuery } from "../queries.ts";
import { type NotificationsSearch, parseNotificationsSearch, SEARCH_CHARS_MAX } from "../search-params.ts";
import { DELIVERY_STEPS, STEP_LABELS } from "../strings.ts";
import { useDebounced } from "../use-debounced.ts";
import { DATE_PRESETS, dateRangeLabel, isSingleDay } from "./date-ranges.ts";
import styles from "./delivery-log.module.css";

/** An empty value clears that filter. */
export type SetFilter = (change: { [Key in keyof NotificationsSearch]?: string | boolean }) => void;

interface Props {
  search: NotificationsSearch;
  setFilter: SetFilter;
}

export function DateRangeMenu({ search: { days }, setFilter }: Props) {
  const presetEntry = (id: string) => ({
    label: dateRangeLabel(id),
    checked: id === (days ?? ""),
    run: () => setFilter({ days: id }),
  });
  const oneDay = {
    label: "Choose a date…",
    checked: isSingleDay(days),
    run: () => setFilter({ days: isSingleDay(days) ? days : toDateInputValue(Date.now()) }),
  };

  return (
    <MenuButton
      className={buttonClass("quiet")}
      align="end"
      entries={[[...Object.keys(DATE_PRESETS).map(presetEntry), oneDay, presetEntry("")]]}
    >
      {dateRangeLabel(days)}
      <Icon name="down" size={16} />
    </MenuButton>
  );
}

export function DateField({ search: { days }, setFilter }: Props) {
  // A partly typed date isn't a valid filter yet.
  const [partialDate, setPartialDate] = useState<string | null>(null);
  if (!isSingleDay(days)) {
    return null;
  }

  return (
    <div className={styles.choices}>
      <TextField
        label="Date"
        type="date"
        value={partialDate ?? days}
        onKeyDown={onEnter()}
        onBlur={() => setPartialDate(null)}
        onChange={({ target: { value } }) => {
          setPartialDate(value);
          if (parseNotificationsSearch({ days: value }).days) {
            setFilter({ days: value });
          }
        }}
      />
    </div>
  );
}

const SEARCH_DEBOUNCE_MS = 300;

export function SearchFields({ search, setFilter, autoFocus }: Props & { autoFocus: boolean }) {
  const { data: recipients = [] } = useQuery(recipientsQuery);
  const [input, setInput] = useState(search.q ?? "");

  const debounced = useDebounced(input.trim(), SEARCH_DEBOUNCE_MS);
  const applySearch = useEffectEvent((q: string) => q !== (search.q ?? "") && setFilter({ q }));
  useEffect(() => void applySearch(debounced), [debounced]);

  const renderSelect = (
    label: string,
    key: "step" | "kind" | "recipient_id",
    options: [string, string][],
  ) => (
    <SelectField
      label={label}
      value={search[key] ?? ""}
      onChange={({ target }) => setFilter({ [key]: target.value })}
    >
      <option value="">All</option>
      {options.map(([value, text]) => (
        <option key={value} value={value}>
          {text}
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
        value={input}
        onKeyDown={onEnter()}
        onChange={({ target }) => setInput(target.value)}
      />
      <div className={styles.choices}>
        {renderSelect(
          "Status",
          "step",
          DELIVERY_STEPS.map((step) => [step, STEP_LABELS[step].title]),
        )}
        {renderSelect(
          "Type",
          "kind",
          KIND_NAMES.map((kind) => [kind, NOTICE_KINDS[kind].title]),
        )}
        {renderSelect(
          "Sent to",
          "recipient_id",
          recipients.map(({ id, name }) => [id, name]),
        )}
      </div>
    </search>
  );
}
