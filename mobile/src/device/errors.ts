import { Problem } from "@deskbell/core/api/problem.ts";

/** An error whose message is written for the user. */
export class UserError extends Error {}

export class PermissionDenied extends UserError {
  constructor(what: "camera" | "microphone") {
    super(`Deskbell can't use the ${what}. Allow it in your phone's settings.`);
  }
}

export function errorText(error: unknown): string {
  const isReadable = error instanceof Problem || error instanceof UserError;
  return isReadable ? error.message : "Something went wrong. Try again.";
}
