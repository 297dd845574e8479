/** The widget's accent color. */

/** Colors that suit most websites. The first is the default. */
export const PRESETS = [
  { colour: "#0f6b66", name: "Teal" },
  { colour: "#0b5c8a", name: "Blue" },
  { colour: "#5b3fa8", name: "Violet" },
  { colour: "#a3285f", name: "Berry" },
  { colour: "#b3431e", name: "Rust" },
  { colour: "#2f6b2a", name: "Green" },
  { colour: "#22313f", name: "Slate" },
] as const;

export function isHexColor(text: string): boolean {
  return /^#([\da-f]{3}){1,2}$/i.test(text);
}

/** `<input type="color">` only accepts six-digit hex. */
export function toLongHex(color: string): string {
  if (!isHexColor(color)) {
    return PRESETS[0].colour;
  }
  const digits = color.slice(1).toLowerCase();
  return `#${digits.length === 3 ? [...digits].map((digit) => digit + digit).join("") : digits}`;
}
