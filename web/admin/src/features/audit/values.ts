/** Formats logged values for display. Entries may come from older releases, so no shape is assumed. */
import { locale } from "../../ui/locale.ts";

export type Reader = (value: unknown) => string;
export type Fields = Readonly<Record<string, unknown>>;

export const fieldsOf = (value: unknown): Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? (value as Fields) : {};

export const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export const isNothing = (value: unknown) => value === null || value === undefined || value === "";

/** Looks up a server-provided key, ignoring inherited properties. */
export function lookUp<Value>(table: Readonly<Record<string, Value>>, name: unknown): Value | undefined {
  return Object.hasOwn(table, String(name)) ? table[String(name)] : undefined;
}

export const spaced = (name: string) => name.replaceAll(/[._]/g, " ");
export const capital = (words: string) => words.charAt(0).toUpperCase() + words.slice(1);
export const listed = (items: readonly string[]) => new Intl.ListFormat("en-US").format(items);

export const plain: Reader = (value) => {
  if (isNothing(value)) return "none";
  if (typeof value === "boolean") return value ? "on" : "off";
  if (typeof value === "number") return value.toLocaleString(locale(), { maximumFractionDigits: 6 });
  if (Array.isArray(value)) return listed(value.map(plain)) || "none";
  if (typeof value !== "object") return String(value);
  const parts = Object.entries(fieldsOf(value)).map(([name, part]) => `${spaced(name)} ${plain(part)}`);
  return parts.join(", ") || "none";
};

export const quoted: Reader = (value) => `“${plain(value)}”`;

export const oneOf =
  (names: Readonly<Record<string, string>>): Reader =>
  (value) =>
    lookUp(names, value) ?? spaced(plain(value));

export const duration: Reader = (value) => {
  const seconds = Number(value);
  const parts = [
    [Math.floor(seconds / 3_600), "hour"],
    [Math.floor(seconds / 60) % 60, "minute"],
    [seconds % 60, "second"],
  ] as const;
  const words = parts.filter(([count]) => count > 0).map(([n, unit]) => `${n} ${unit}${n === 1 ? "" : "s"}`);
  return words.join(" ") || "no delay";
};

const named =
  (type: "region" | "language"): Reader =>
  (code) => {
    try {
      return new Intl.DisplayNames("en", { type }).of(String(code)) ?? plain(code);
    } catch {
      return plain(code);
    }
  };
export const country = named("region");
export const language = named("language");

/** Formats a calendar date, such as "2026-12-25". */
export const date: Reader = (value) =>
  new Date(`${value}T00:00:00Z`).toLocaleDateString(locale(), { dateStyle: "long", timeZone: "UTC" });

/** Formats a time in the business's time zone, such as "08:00". */
export const clock: Reader = (value) =>
  new Date(`2000-01-01T${value}:00Z`).toLocaleTimeString(locale(), { timeStyle: "short", timeZone: "UTC" });
