/** Formats logged values for display. Entries may come from older releases, so no shape is assumed. */
import { formatTimeOfDay } from "@deskbell/core/time/format.ts";
import { locale } from "@deskbell/core/time/locale.ts";

export type ValueFormatter = (value: unknown) => string;
export type Fields = Readonly<Record<string, unknown>>;

export const asRecord = (value: unknown): Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? (value as Fields) : {};

export const asArray = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export const isBlank = (value: unknown) => value === null || value === undefined || value === "";

/** Looks up a server-provided key, ignoring inherited properties. */
export function lookUp<Value>(table: Readonly<Record<string, Value>>, name: unknown): Value | undefined {
  return Object.hasOwn(table, String(name)) ? table[String(name)] : undefined;
}

export const humanize = (name: string) => name.replaceAll(/[._]/g, " ");
export const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
export const formatList = (items: readonly string[]) => new Intl.ListFormat("en-US").format(items);

export const formatValue: ValueFormatter = (value) => {
  if (isBlank(value)) {
    return "none";
  }
  if (typeof value === "boolean") {
    return value ? "on" : "off";
  }
  if (typeof value === "number") {
    return value.toLocaleString(locale(), { maximumFractionDigits: 6 });
  }
  if (Array.isArray(value)) {
    return formatList(value.map(formatValue)) || "none";
  }
  if (typeof value !== "object") {
    return String(value);
  }
  const parts = Object.entries(asRecord(value)).map(
    ([name, part]) => `${humanize(name)} ${formatValue(part)}`,
  );
  return parts.join(", ") || "none";
};

export const quote: ValueFormatter = (value) => `“${formatValue(value)}”`;

export const enumFormatter =
  (names: Readonly<Record<string, string>>): ValueFormatter =>
  (value) =>
    lookUp(names, value) ?? humanize(formatValue(value));

export const formatDuration: ValueFormatter = (value) => {
  const seconds = Number(value);
  const parts = [
    [Math.floor(seconds / 3_600), "hour"],
    [Math.floor(seconds / 60) % 60, "minute"],
    [seconds % 60, "second"],
  ] as const;
  const labels = parts.filter(([count]) => count > 0).map(([n, unit]) => `${n} ${unit}${n === 1 ? "" : "s"}`);
  return labels.join(" ") || "no delay";
};

const displayNameFormatter =
  (type: "region" | "language"): ValueFormatter =>
  (code) => {
    try {
      return new Intl.DisplayNames("en", { type }).of(String(code)) ?? formatValue(code);
    } catch {
      return formatValue(code);
    }
  };
export const formatCountry = displayNameFormatter("region");
export const formatLanguage = displayNameFormatter("language");

/** Formats a calendar date, such as "2026-12-25". */
export const formatDate: ValueFormatter = (value) =>
  new Date(`${value}T00:00:00Z`).toLocaleDateString(locale(), { dateStyle: "long", timeZone: "UTC" });

/** Formats a time in the business's time zone, such as "08:00". */
export const formatTime: ValueFormatter = (value) => formatTimeOfDay(String(value));
