/** Why a request did not work, in a form that pages can show and branch on. */
import type { Schemas } from "@deskbell/api-client/admin";

type Body = Schemas["Problem"];

/** The code of a request that got no answer. */
export const UNREACHABLE = "unreachable";

/** The code of a request that was not made, since the installed app knows that it would get none. */
export const NO_NETWORK = "no_network";

export class Problem extends Error {
  readonly status: number;
  /** Stable; what the code branches on. */
  readonly code: string;
  readonly detail: string | null;
  /** What is wrong with which field, by its name. */
  readonly fields: Readonly<Record<string, string>>;
  readonly retryAfterS: number | null;

  constructor(status: number, body: Partial<Body>, retryAfterS: number | null = null) {
    super(sentence(status, body, retryAfterS));
    this.name = "Problem";
    this.status = status;
    this.code = body.code ?? "unknown";
    this.detail = body.detail ?? null;
    const errors = body.errors ?? [];
    this.fields = Object.fromEntries(
      errors.map(({ pointer, message }) => [pointer.replace(/^\//, ""), capital(message)]),
    );
    this.retryAfterS = retryAfterS;
  }

  static unreachable(): Problem {
    return new Problem(0, { code: UNREACHABLE });
  }

  static is(error: unknown, ...codes: string[]): error is Problem {
    return error instanceof Problem && (codes.length === 0 || codes.includes(error.code));
  }

  /** Whether the same request may well work later. */
  get isPassing(): boolean {
    return this.status === 0 || this.status === 408 || this.status === 429 || this.status >= 500;
  }
}

/** What went wrong in one sentence for people. */
function sentence(status: number, body: Partial<Body>, retryAfterS: number | null): string {
  if (status === 0) return "Couldn't reach the server. Check your connection and try again.";
  if (status === 429) return `Too many attempts. Try again in ${wait(retryAfterS ?? 60)}.`;
  if (status >= 500) return "Something went wrong on the server. Try again in a moment.";
  if (body.code === "confirm_first") return "Changes weren't saved. Confirm your identity and try again.";
  const text = body.detail ?? body.title;
  return text ? capital(text) : `The server returned error ${status}.`;
}

function wait(seconds: number): string {
  const minutes = Math.ceil(seconds / 60);
  if (seconds <= 1) return "a second";
  if (seconds < 60) return `${seconds} seconds`;
  return minutes === 1 ? "a minute" : `${minutes} minutes`;
}

function capital(text: string): string {
  const sentence = text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(sentence) ? sentence : `${sentence}.`;
}
