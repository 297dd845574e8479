/** The admin panel's colors. */
import { useColorScheme } from "react-native";

const LIGHT = {
  surface: "#ffffff",
  raised: "#eff3f2",
  ink: "#14211f",
  inkSoft: "#52615e",
  line: "#e2e8e6",
  lineStrong: "#75837f",
  accent: "#0f6b66",
  onAccent: "#ffffff",
  accentSurface: "#e2efed",
  accentInk: "#0a5550",
  danger: "#b3261e",
  dangerSurface: "#fcebe9",
  warningInk: "#6b4e00",
  warningSurface: "#fff6e0",
};

export type Color = keyof typeof LIGHT;

const DARK: Record<Color, string> = {
  surface: "#141a19",
  raised: "#222b2a",
  ink: "#eef4f2",
  inkSoft: "#a9b8b4",
  line: "#28322f",
  lineStrong: "#7d8e8a",
  accent: "#3aa79d",
  onAccent: "#06201d",
  accentSurface: "#17352f",
  accentInk: "#7fd6cb",
  danger: "#ffb4ab",
  dangerSurface: "#3d1b18",
  warningInk: "#ffdf9b",
  warningSurface: "#352b12",
};

export const useColors = () => (useColorScheme() === "dark" ? DARK : LIGHT);

export const TONES = {
  plain: { background: "raised", text: "ink" },
  good: { background: "accentSurface", text: "accentInk" },
  warning: { background: "warningSurface", text: "warningInk" },
  error: { background: "dangerSurface", text: "danger" },
} as const;

export type Tone = keyof typeof TONES;
