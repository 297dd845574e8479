/** The admin-api types that the admin panel uses. The rest are in the generated file. */
import type { components } from "../dist/admin-api.ts";

export type { paths } from "../dist/admin-api.ts";

/** All admin-api schemas, by name. */
export type Schemas = components["schemas"];
