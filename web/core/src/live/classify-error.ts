/** Decides whether a failed send is retried. */
import { Problem } from "../api/problem.ts";
import type { SendFailure } from "./state.ts";

export function classifyError(error: unknown): SendFailure | "expired" {
  if (!(error instanceof Problem) || error.status === 0) {
    return { kind: "passing", retryAfterMs: 0 };
  }
  if (error.status === 401) {
    return "expired";
  }

  // Retrying until storage is available would block later replies.
  if (error.code === "files_off" || error.code === "files_full") {
    return {
      kind: "refused",
      reason: "Attachments are unavailable right now. Edit your reply and send it without them.",
    };
  }

  if (error.isTransient) {
    return {
      kind: "passing",
      retryAfterMs: (error.retryAfterS ?? 0) * 1000,
      reason: "Waiting for the server",
    };
  }
  return { kind: "refused", reason: error.fields.body ?? error.message };
}
