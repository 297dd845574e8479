/** Change detection and validation for the widget settings form. */
import type { Site } from "../../api/types.ts";
import { isHexColor, toLongHex } from "./colors.ts";

const LABEL_CHARS_MAX = 40;

/** Each field's label and getter, keyed by the server's field path. */
const FIELDS: Readonly<Record<string, [string, (site: Site) => unknown]>> = {
  "widget/colour": ["Color", ({ widget }) => widget.colour],
  "widget/position": ["Position", ({ widget }) => widget.position],
  "widget/label": ["Button label", ({ widget }) => widget.label],
  "widget/greeting": ["Greeting", ({ widget }) => widget.greeting],
  "widget/contact_first": ["Ask for name and number first", ({ widget }) => widget.contact_first ?? false],
  "widget/files_allowed": [
    "Let customers send photos, files, and voice messages",
    ({ widget }) => widget.files_allowed ?? true,
  ],
  "widget/hidden_on": ["Hidden pages", hiddenPagesOf],
  allowed_origins: ["Allowed websites", (site) => site.allowed_origins],
};

function hiddenPagesOf({ widget }: Site): string[] {
  return (widget.hidden_on ?? []).map((page) => page.trim()).filter((page) => page !== "");
}

export function changedLabels(before: Site, after: Site): string[] {
  const serialize = (value: unknown) => JSON.stringify(value ?? null);
  return Object.values(FIELDS).flatMap(([label, getValue]) =>
    serialize(getValue(before)) === serialize(getValue(after)) ? [] : [label],
  );
}

export function normalizeSettings(site: Site): Site {
  const { colour: color, label } = site.widget;
  const normalized = {
    colour: toLongHex(color),
    label: label?.trim() || null,
    hidden_on: hiddenPagesOf(site),
  };
  return { ...site, widget: { ...site.widget, ...normalized } };
}

/** Client-side errors, keyed by field path. */
export function validateSettings({ widget: { colour: color, label } }: Site): Record<string, string> {
  const isTooLong = [...(label ?? "").trim()].length > LABEL_CHARS_MAX;
  return {
    ...(!isHexColor(color) && { "widget/colour": "Enter a hex code, such as #0f6b66." }),
    ...(isTooLong && { "widget/label": `Use ${LABEL_CHARS_MAX} characters or fewer.` }),
  };
}

/** The first error on one of the form's fields, prefixed with its label. */
export function firstFieldError(errors: Readonly<Record<string, string>>): string | undefined {
  for (const [field, [label]] of Object.entries(FIELDS)) {
    const found = Object.keys(errors).find((name) => name === field || name.startsWith(`${field}/`));
    if (found) return `${label}: ${errors[found]}`;
  }
  return undefined;
}
