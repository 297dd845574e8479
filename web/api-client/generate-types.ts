// openapi-typescript calls TypeScript 5's compiler API, so this workspace has its own copy of that version.
import openapiTypescript, { astToString, type OpenAPI3 } from "openapi-typescript";

/** Returns TypeScript source for an OpenAPI document, or for the one at a URL. */
export async function generateTypes(document: OpenAPI3 | URL): Promise<string> {
  return astToString(await openapiTypescript(document, { alphabetize: true }));
}
