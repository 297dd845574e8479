/** Route and response helpers for the fake admin-api. */
import type { Desk } from "./desk.ts";

export interface Call {
  desk: Desk;
  /** The admin panel's origin, for building links. */
  origin: string;
  /** Values of the path's `{…}` parameters. */
  params: Record<string, string>;
  query: URLSearchParams;
  body: Record<string, unknown>;
}

export interface Answer {
  status: number;
  body?: unknown;
  headers?: Record<string, string>;
}

export interface FakeRoute {
  method: string;
  path: RegExp;
  handle: (call: Call) => Answer;
  /** True if no session is required. */
  open: boolean;
}

export function route(method: string, path: string, handle: FakeRoute["handle"], open = false): FakeRoute {
  const pattern = path.replace(/\{(\w+)\}/g, "(?<$1>[^/]+)");
  return { method, path: new RegExp(`^/api/v1${pattern}$`), handle, open };
}

/** Pass `Body` to type-check the response against its schema. */
export const ok = <Body>(body: Body): Answer => ({ status: 200, body });
export const created = <Body>(body: Body): Answer => ({ status: 201, body });
export const nothing: Answer = { status: 204 };

export function problem(status: number, code: string, detail?: string, pointer?: string): Answer {
  const errors = pointer ? { errors: [{ pointer, message: detail }] } : {};
  const body = { type: `urn:deskbell:problem:${code}`, title: code, status, code, detail, ...errors };
  return { status, body };
}
