/** API errors that pages can display and branch on. */
import type { Schemas } from "@deskbell/api-client/admin";

type Body = Schemas["Problem"];

/** The request got no response. */
export const UNREACHABLE = "unreachable";

/** The request was skipped because the installed app is offline. */
export const NO_NETWORK = "no_network";

export class Problem extends Error {
  readonly status: number;
  /** Stable, machine-readable error code. */
  readonly code: string;
  readonly detail: string | null;
  /** Validation errors by field name. */
  readonly fields: Readonly<Record<string, string>>;
  readonly retryAfterS: number | null;

  constructor(status: number, body: Partial<Body>, retryAfterS: number | null = null) {
    super(errorMessage(status, body, retryAfterS));
    this.name = "Problem";
    this.status = status;
    this.code = body.code ?? "unknown";
    this.detail = body.detail ?? null;
    const errors = body.errors ?? [];
    this.fields = Object.fromEntries(
      errors.map(({ pointer, message }) => [pointer.replace(/^\//, ""), toSentence(message)]),
    );
    this.retryAfterS = retryAfterS;
  }

  static unreachable(): Problem {
    return new Problem(0, { code: UNREACHABLE });
  }

  static is(error: unknown, ...codes: string[]): error is Problem {
    return error instanceof Problem && (codes.length === 0 || codes.includes(error.code));
  }

  /** Whether a retry might succeed. */
  get isTransient(): boolean {
    return this.status === 0 || this.status === 408 || this.status === 429 || this.status >= 500;
  }
}

/** Builds the user-facing message. */
function errorMessage(status: number, body: Partial<Body>, retryAfterS: number | null): string {
  if (status === 0) {
    return "Couldn't reach the server. Check your connection and try again.";
  }
  if (status === 429) {
    return `Too many attempts. Try again in ${formatDelay(retryAfterS ?? 60)}.`;
  }
  if (status >= 500) {
    return "Something went wrong on the server. Try again in a moment.";
  }
  if (body.code === "confirm_first") {
    return "Changes weren't saved. Confirm your identity and try again.";
  }
  const text = body.detail ?? body.title;
  return text ? toSentence(nameField(text)) : `The server returned error ${status}.`;
}

/** Replaces a leading JSON pointer with words: "/replies/1/body must be" becomes "body must be". */
function nameField(text: string): string {
  return text.replace(/^\/\S+/, (pointer) => {
    const names = pointer.split("/").filter((part) => !/^\d*$/.test(part));
    return (names.at(-1) ?? pointer).replace(/_id$/, "").replaceAll("_", " ");
  });
}

function formatDelay(seconds: number): string {
  const minutes = Math.ceil(seconds / 60);
  if (seconds <= 1) {
    return "a second";
  }
  if (seconds < 60) {
    return `${seconds} seconds`;
  }
  return minutes === 1 ? "a minute" : `${minutes} minutes`;
}

export function toSentence(text: string): string {
  const sentence = text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(sentence) ? sentence : `${sentence}.`;
}

export async function parseProblem(response: Response): Promise<Problem> {
  const retryAfter = Number(response.headers.get("Retry-After"));
  const seconds = Number.isFinite(retryAfter) && retryAfter > 0 ? retryAfter : null;
  const body: unknown = await response.json().catch(() => null);
  return new Problem(response.status, typeof body === "object" && body !== null ? body : {}, seconds);
}
