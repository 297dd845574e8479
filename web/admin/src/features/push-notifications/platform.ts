/** Detects the platform for install and push instructions. */

export type Platform =
  "computer" | "android" | "android-in-app" | "iphone" | "iphone-in-app" | "iphone-too-old";

export interface Browser {
  userAgent: string;
  maxTouchPoints: number;
}

/** In-app browsers and third-party iOS browsers, which lack Safari's menus. */
const NOT_SAFARI = /FBA[NV]|Instagram|WhatsApp|GSA\/|Line\/|CriOS|FxiOS|EdgiOS/;

export function detectPlatform({ userAgent, maxTouchPoints }: Browser, isInstalled: boolean): Platform {
  if (/Android/.test(userAgent)) {
    return /; wv\)/.test(userAgent) ? "android-in-app" : "android";
  }
  // iPads report a Mac user agent.
  if (!/iPhone|iPad/.test(userAgent) && !(/Macintosh/.test(userAgent) && maxTouchPoints > 1)) {
    return "computer";
  }
  const [, major, minor] = /(?: OS |Version\/)(\d+)[._](\d+)/.exec(userAgent) ?? [];
  if (Number(major) * 100 + Number(minor) < 1604) {
    return "iphone-too-old";
  }
  return isInstalled || (/Safari\//.test(userAgent) && !NOT_SAFARI.test(userAgent))
    ? "iphone"
    : "iphone-in-app";
}

export const isInstalled = () =>
  matchMedia("(display-mode: standalone)").matches ||
  ("standalone" in navigator && navigator.standalone === true);

export const platform = () => detectPlatform(navigator, isInstalled());
