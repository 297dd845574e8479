/** The setup steps, and where a returning user resumes. */

export const STEPS = ["account", "phone", "hours", "terms", "twilio", "test", "website"] as const;
export type Step = (typeof STEPS)[number];

export const STEP_TITLES: Record<Step, string> = {
  account: "Account",
  phone: "Phone",
  hours: "Hours",
  terms: "Terms",
  twilio: "Twilio",
  test: "Test",
  website: "Website",
};

/** Which steps are complete. A step that doesn't apply to this business is `undefined`. */
export type Progress = Record<Step, boolean | undefined>;

export const applicableSteps = (progress: Progress) => STEPS.filter((step) => progress[step] !== undefined);

/** Returns the requested step if it's available, or else the first incomplete one. */
export function resolveStep(requested: Step | undefined, progress: Progress): Step {
  if (!progress.account) {
    return "account";
  }
  if (requested === "test" && !progress.phone) {
    return "website";
  }
  if (requested && requested !== "account" && progress[requested] !== undefined) {
    return requested;
  }
  return STEPS.find((step) => progress[step] === false) ?? "website";
}

export function nextStep(step: Step, progress: Progress): Step | null {
  const steps = applicableSteps(progress);
  return steps[steps.indexOf(step) + 1] ?? null;
}

/** Accepts a bare code or a full `/setup#code` URL. */
export function parseSetupCode(text: string): string {
  return text.trim().split("#").at(-1)?.trim() ?? "";
}
