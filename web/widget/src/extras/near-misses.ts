/** Corrects slightly malformed settings, or warns once in the console. Loaded only by pages that have one. */
import type { Settings } from "../contract.ts";

/** Returns the intended setting, if recognizable. */
type Reader = (value: string, name: string) => Settings | undefined;

/** Normalizes any CSS color through a canvas. Also accepts hex without the `#`. */
const colour: Reader = (value) => {
  const context = document.createElement("canvas").getContext("2d");
  if (!context) return undefined;
  context.fillStyle = "transparent";
  context.fillStyle = value.replace(/^(?=[\da-f]+$)/, "#").replace(/;$/, "");
  return context.fillStyle[0] === "#" ? { colour: context.fillStyle } : undefined;
};

const position: Reader = (value) => {
  const side = /^(?:bottom\W*)?(left|right|start|center|end)(?:\W*bottom)?$/.exec(value)?.[1];
  return side ? { position: side as "left" } : undefined;
};

const offset: Reader = (value, name) => {
  const pixels = /^([\d.]+) ?(px)?$/.exec(value)?.[1];
  return pixels
    ? { ...(!/y$/i.test(name) && { offsetX: pixels }), ...(!/x$/i.test(name) && { offsetY: pixels }) }
    : undefined;
};

const theme: Reader = (value) => (/^(light|dark|auto)$/.test(value) ? { theme: value as "auto" } : undefined);
const locale: Reader = (value) => (/^(en|es|fr|de|pt|ar)\b/.test(value) ? { locale: value } : undefined);

const READERS: [name: RegExp, read: Reader, advice: string][] = [
  [/^colou?r$/i, colour, 'data-colour="#0b5c8a"'],
  [/^pos(ition)?$/i, position, 'data-position="left" or "right"'],
  [/^offset_?[xy]?$/i, offset, 'data-offset-x="20" or data-offset-y="20", in pixels'],
  [/^theme$/i, theme, 'data-theme="light", "dark" or "auto"'],
  [/^(lang(uage)?|locale?)$/i, locale, 'data-locale="en", "es", "fr", "de", "pt" or "ar"'],
  [/^fallback/i, () => undefined, 'data-fallback-url="/contact"'],
];

const named = new Set<string>();

export function meant(name: string, value: unknown): Settings | undefined {
  for (const [names, read, advice] of READERS) {
    if (!names.test(name)) continue;
    const settings = read(`${value}`.trim().toLowerCase(), name);
    const complaint = `Deskbell: invalid setting ${name}="${value}". Use ${advice}.`;
    if (!settings && !named.has(complaint)) console.warn(complaint);
    named.add(complaint);
    return settings;
  }
  return undefined;
}
