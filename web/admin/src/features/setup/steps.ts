/** The setup steps, and where a returning user resumes. */

export const STEPS = ["account", "phone", "twilio", "test", "website"] as const;
export type Step = (typeof STEPS)[number];

export const STEP_TITLES: Record<Step, string> = {
  account: "Account",
  phone: "Phone",
  twilio: "Twilio",
  test: "Test",
  website: "Website",
};

interface SetupState {
  loggedIn: boolean;
  recipients: number;
}

/** Returns the requested step if it's available, or else the first incomplete one. */
export function resolveStep(requested: Step | undefined, { loggedIn, recipients }: SetupState): Step {
  if (!loggedIn) return "account";
  if (requested === "test" && recipients === 0) return "website";
  if (requested && requested !== "account") return requested;
  return recipients === 0 ? "phone" : "twilio";
}

export function nextStep(step: Step): Step | null {
  return STEPS[STEPS.indexOf(step) + 1] ?? null;
}

/** Accepts a bare code or a full `/setup#code` URL. */
export function parseSetupCode(text: string): string {
  return text.trim().split("#").at(-1)?.trim() ?? "";
}
