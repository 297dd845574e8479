import type { Schemas } from "@deskbell/api-client/admin";

export type StoredRouting = Schemas["StoredRouting"];
export type Routing = Schemas["Routing"];
export type Group = Schemas["Group"];
export type Turns = Schemas["Turns"];
export type Rehearsed = Schemas["Rehearsal"];
export type RehearsedStep = Schemas["RehearsedStep"];
