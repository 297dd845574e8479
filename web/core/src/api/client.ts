/** The typed admin-api client. Each app creates its own, which must throw error responses as a `Problem`. */
import type { paths } from "@deskbell/api-client/admin";
import type { Client } from "openapi-fetch";

export type Api = Client<paths>;

/** Returns the response data, or throws a `Problem` if the request failed. */
export async function unwrap<T>(response: Promise<{ data?: T }>): Promise<T> {
  const { data } = await response;
  return data as T;
}
