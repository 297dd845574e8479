/** Route and response helpers for the fake admin-api. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { paths } from "@deskbell/api-client/admin";
import type { FakeDb } from "./db.ts";
import type recording from "./problems.json";

/** The real server's error responses, recorded by admin-api's `api_contract` tests. */
const PROBLEMS: typeof recording = JSON.parse(
  readFileSync(join(import.meta.dirname, "problems.json"), "utf8"),
);
export type ProblemName = keyof typeof PROBLEMS;

type Method = "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
type RelativePath<P> = P extends `/api/v1${infer Rest}` ? Rest : never;
type Path = RelativePath<keyof paths>;
type Operation<M extends Method, P extends Path> = paths[`/api/v1${P}`][Lowercase<M>];
type Json<T> = T extends { content: { "application/json": infer Body } } ? Body : never;
type ResponseBody<T> = T extends { responses: infer R } ? Json<R[keyof R]> : never;

export interface FakeRequest {
  db: FakeDb;
  /** The admin panel's origin, for building links. */
  origin: string;
  /** Values of the path's `{…}` parameters. */
  params: Record<string, string>;
  query: URLSearchParams;
  body: Record<string, unknown>;
}

export interface FakeResponse<Body = unknown> {
  status: number;
  body?: Body | { status: number; code: string };
  headers?: Record<string, string>;
}

export interface FakeRoute {
  method: string;
  path: RegExp;
  handle: (request: FakeRequest) => FakeResponse;
  /** True if no session is required. */
  isPublic: boolean;
}

/** The path and response body are type-checked against the OpenAPI document. */
export function route<M extends Method, P extends Path>(
  method: M,
  path: P,
  handle: (request: FakeRequest) => NoInfer<FakeResponse<ResponseBody<Operation<M, P>>>>,
  isPublic = false,
): FakeRoute {
  const pattern = path.replace(/\{(\w+)\}/g, "(?<$1>[^/]+)");
  return { method, path: new RegExp(`^/api/v1${pattern}$`), handle, isPublic };
}

export const ok = <Body>(body: Body): FakeResponse<Body> => ({ status: 200, body });
export const created = <Body>(body: Body): FakeResponse<Body> => ({ status: 201, body });
export const noContent: FakeResponse<never> = { status: 204 };

/** Replays a recorded error. `replacements` swaps the recording's sample values, such as a teammate's name. */
export function problem(name: ProblemName, replacements: Record<string, string> = {}): FakeResponse<never> {
  let json = JSON.stringify(PROBLEMS[name]);
  for (const [recorded, actual] of Object.entries(replacements)) {
    json = json.replaceAll(recorded, actual);
  }

  return { status: PROBLEMS[name].status, body: JSON.parse(json) };
}
