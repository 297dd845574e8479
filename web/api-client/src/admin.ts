/** The names that the panel uses of admin-api; everything else stands in the generated file. */
import type { components } from "../dist/admin-api.ts";

export type { paths } from "../dist/admin-api.ts";

/** Any schema of admin-api by its name. */
export type Schemas = components["schemas"];
