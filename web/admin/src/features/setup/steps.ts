/** The setup steps, and where a returning user resumes. */

export const STEPS = ["account", "phone", "test", "website"] as const;
export type Step = (typeof STEPS)[number];

export const STEP_TITLES: Record<Step, string> = {
  account: "Account",
  phone: "Phone",
  test: "Test",
  website: "Website",
};

export interface Known {
  loggedIn: boolean;
  recipients: number;
}

/** Returns the requested step if it's available, or else the first incomplete one. */
export function stepFor(asked: Step | undefined, { loggedIn, recipients }: Known): Step {
  if (!loggedIn) return "account";
  if (asked === "test" && recipients === 0) return "website";
  if (asked && asked !== "account") return asked;
  return recipients === 0 ? "phone" : "test";
}

export function after(step: Step): Step | null {
  return STEPS[STEPS.indexOf(step) + 1] ?? null;
}

/** Accepts a bare code or a full `/setup#code` URL. */
export function codeIn(text: string): string {
  return text.trim().split("#").at(-1)?.trim() ?? "";
}
