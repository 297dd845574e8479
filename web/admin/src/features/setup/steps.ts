/** The setup steps, and where a returning user resumes. */

export const STEPS = ["account", "phone", "hours", "twilio", "test", "website"] as const;
export type Step = (typeof STEPS)[number];

export const STEP_TITLES: Record<Step, string> = {
  account: "Account",
  phone: "Phone",
  hours: "Hours",
  twilio: "Twilio",
  test: "Test",
  website: "Website",
};

/** Which steps are complete. */
export type Progress = Record<Step, boolean>;

/** Returns the requested step if it's available, or else the first incomplete one. */
export function resolveStep(requested: Step | undefined, progress: Progress): Step {
  if (!progress.account) {
    return "account";
  }
  if (requested === "test" && !progress.phone) {
    return "website";
  }
  if (requested && requested !== "account") {
    return requested;
  }
  return STEPS.find((step) => !progress[step]) ?? "website";
}

export function nextStep(step: Step): Step | null {
  return STEPS[STEPS.indexOf(step) + 1] ?? null;
}

/** Accepts a bare code or a full `/setup#code` URL. */
export function parseSetupCode(text: string): string {
  return text.trim().split("#").at(-1)?.trim() ?? "";
}
