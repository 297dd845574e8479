/** Route and response helpers for the fake admin-api. */
import type { Desk } from "./desk.ts";

export interface FakeRequest {
  desk: Desk;
  /** The admin panel's origin, for building links. */
  origin: string;
  /** Values of the path's `{…}` parameters. */
  params: Record<string, string>;
  query: URLSearchParams;
  body: Record<string, unknown>;
}

export interface FakeResponse {
  status: number;
  body?: unknown;
  headers?: Record<string, string>;
}

export interface FakeRoute {
  method: string;
  path: RegExp;
  handle: (request: FakeRequest) => FakeResponse;
  /** True if no session is required. */
  isPublic: boolean;
}

export function route(
  method: string,
  path: string,
  handle: FakeRoute["handle"],
  isPublic = false,
): FakeRoute {
  const pattern = path.replace(/\{(\w+)\}/g, "(?<$1>[^/]+)");
  return { method, path: new RegExp(`^/api/v1${pattern}$`), handle, isPublic };
}

/** Pass `Body` to type-check the response against its schema. */
export const ok = <Body>(body: Body): FakeResponse => ({ status: 200, body });
export const created = <Body>(body: Body): FakeResponse => ({ status: 201, body });
export const noContent: FakeResponse = { status: 204 };

export function problem(status: number, code: string, detail?: string, pointer?: string): FakeResponse {
  const errors = pointer ? { errors: [{ pointer, message: detail }] } : {};
  const body = { type: `urn:deskbell:problem:${code}`, title: code, status, code, detail, ...errors };
  return { status, body };
}
