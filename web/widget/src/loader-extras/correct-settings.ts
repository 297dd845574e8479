/** Corrects slightly malformed settings, or warns once in the console. */
import type { Settings } from "../contract.ts";

/** Returns the intended setting, if recognizable. */
type Parser = (value: string, name: string) => Settings | undefined;

/** Normalizes any CSS color through a canvas. Also accepts hex without the `#`. */
const parseColor: Parser = (value) => {
  const context = document.createElement("canvas").getContext("2d");
  if (!context) {
    return undefined;
  }
  context.fillStyle = "transparent";
  context.fillStyle = value.replace(/^(?=[\da-f]+$)/, "#").replace(/;$/, "");
  return context.fillStyle[0] === "#" ? { colour: context.fillStyle } : undefined;
};

const parsePosition: Parser = (value) => {
  const side = /^(?:bottom\W*)?(left|right|start|center|end)(?:\W*bottom)?$/.exec(value)?.[1];
  return side ? { position: side as "left" } : undefined;
};

const parseOffset: Parser = (value, name) => {
  const pixels = /^([\d.]+) ?(px)?$/.exec(value)?.[1];
  return pixels
    ? { ...(!/y$/i.test(name) && { offsetX: pixels }), ...(!/x$/i.test(name) && { offsetY: pixels }) }
    : undefined;
};

const parseTheme: Parser = (value) =>
  /^(light|dark|auto)$/.test(value) ? { theme: value as "auto" } : undefined;
const parseLocale: Parser = (value) => (/^(en|es|fr|de|pt|ar)\b/.test(value) ? { locale: value } : undefined);

const PARSERS: [name: RegExp, read: Parser, advice: string][] = [
  [/^colou?r$/i, parseColor, 'data-colour="#0b5c8a"'],
  [/^pos(ition)?$/i, parsePosition, 'data-position="left" or "right"'],
  [/^offset_?[xy]?$/i, parseOffset, 'data-offset-x="20" or data-offset-y="20", in pixels'],
  [/^theme$/i, parseTheme, 'data-theme="light", "dark" or "auto"'],
  [/^(lang(uage)?|locale?)$/i, parseLocale, 'data-locale="en", "es", "fr", "de", "pt" or "ar"'],
  [/^fallback/i, () => undefined, 'data-fallback-url="/contact"'],
];

const warned = new Set<string>();

export function meant(name: string, value: unknown): Settings | undefined {
  for (const [pattern, parse, advice] of PARSERS) {
    if (!pattern.test(name)) {
      continue;
    }
    const settings = parse(`${value}`.trim().toLowerCase(), name);
    const warning = `Deskbell: invalid setting ${name}="${value}". Use ${advice}.`;
    if (!settings && !warned.has(warning)) {
      console.warn(warning);
    }
    warned.add(warning);
    return settings;
  }
  return undefined;
}
