/** The browser's time zones, grouped for a select. */
import type { Instant } from "@deskbell/core/time/format.ts";
import { locale } from "@deskbell/core/time/locale.ts";

interface ZoneGroup {
  region: string;
  zones: readonly { id: string; label: string }[];
}

/** Browsers report legacy zone IDs for these renamed cities. */
const RENAMED: Readonly<Record<string, string>> = {
  Asmera: "Asmara",
  Calcutta: "Kolkata",
  Coral_Harbour: "Atikokan",
  Enderbury: "Kanton",
  Faeroe: "Faroe",
  Godthab: "Nuuk",
  Katmandu: "Kathmandu",
  Kiev: "Kyiv",
  Ponape: "Pohnpei",
  Rangoon: "Yangon",
  Saigon: "Ho Chi Minh City",
  Truk: "Chuuk",
};

export function listTimeZones(): readonly string[] {
  return Intl.supportedValuesOf("timeZone");
}

export function browserTimeZone(): string {
  return Intl.DateTimeFormat().resolvedOptions().timeZone;
}

function placeName(place: string): string {
  return RENAMED[place] ?? place.replaceAll("_", " ");
}

/** The city a time zone is named after. */
export function zoneName(id: string): string {
  return placeName(id.split("/").at(-1) ?? id);
}

/** Labels start with the city for type-ahead. The selected zone is included even if the browser doesn't list it. */
export function groupTimeZones(zones: readonly string[], selected: string): readonly ZoneGroup[] {
  const all = zones.includes(selected) ? zones : [selected, ...zones];
  const groups = new Map<string, { id: string; label: string }[]>();
  for (const id of all) {
    const [first = id, ...rest] = id.split("/");
    const region = rest.length > 0 ? first : "Other";
    const places = rest.length > 0 ? rest : [first];
    const label = places.map(placeName).toReversed().join(", ");
    groups.set(region, [...(groups.get(region) ?? []), { id, label }]);
  }
  return [...groups]
    .map(([region, list]) => ({ region, zones: list.sort((a, b) => a.label.localeCompare(b.label)) }))
    .sort((a, b) => a.region.localeCompare(b.region));
}

/** "New York time", or "UTC". */
export const zoneLabel = (zone: string) => (zone === "UTC" ? zone : `${zoneName(zone)} time`);

/** "PST", or "GMT+1" if the locale has no name for it. */
export function zoneAbbreviation(timeZone: string, at: Instant): string {
  const format = new Intl.DateTimeFormat(locale(), { timeZone, timeZoneName: "short" });
  return format.formatToParts(new Date(at)).find(({ type }) => type === "timeZoneName")?.value ?? timeZone;
}
