/** Applies the accent color and picks black or white text for contrast (WCAG 2.2, 1.4.3). */

/** Sets a `--deskbell-*` custom property. Host pages can also set these in CSS. */
export function setCssVariable(element: HTMLElement, name: string, value: string): void {
  element.style.setProperty(`--deskbell-${name}`, value);
}

/** Ignores anything other than #rgb and #rrggbb. */
export function applyAccent(element: HTMLElement, color: string): void {
  if (!/^#([\da-fA-F]{3}){1,2}$/.test(color)) {
    return;
  }
  setCssVariable(element, "accent", color);
  // White reaches 4.5:1 on everything darker than 0.183, black on everything lighter than 0.175.
  setCssVariable(element, "on-accent", luminance(color) > 0.179 ? "#000" : "#fff");
}

/** Relative luminance, within 0.001 (the linear part near black is left out). */
export function luminance(hex: string): number {
  const [bits, max] = hex.length > 4 ? [8, 255] : [4, 15];
  const color = +hex.replace("#", "0x");
  const channel = (index: number) => ((((color >> (bits * index)) & max) / max + 0.055) / 1.055) ** 2.4;
  return 0.2126 * channel(2) + 0.7152 * channel(1) + 0.0722 * channel(0);
}
