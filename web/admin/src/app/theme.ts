/** Light or dark theme. Follows the system unless the user overrides it. */
export const THEMES = ["auto", "light", "dark"] as const;
export type Theme = (typeof THEMES)[number];

const STORAGE_KEY = "deskbell:theme";

export function getTheme(): Theme {
  const stored = localStorage.getItem(STORAGE_KEY);
  return THEMES.find((option) => option === stored) ?? "auto";
}

export function setTheme(chosen: Theme): void {
  if (chosen === "auto") {
    localStorage.removeItem(STORAGE_KEY);
  } else {
    localStorage.setItem(STORAGE_KEY, chosen);
  }
  applyTheme();
}

/** Runs before the first render and whenever another tab changes the theme. */
function applyTheme(): void {
  const chosen = getTheme();
  if (chosen === "auto") {
    delete document.documentElement.dataset.theme;
  } else {
    document.documentElement.dataset.theme = chosen;
  }
}

export function watchTheme(): void {
  applyTheme();
  addEventListener("storage", ({ key }) => (key === STORAGE_KEY || key === null) && applyTheme());
}
