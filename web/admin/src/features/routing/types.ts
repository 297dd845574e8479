import type { Schemas } from "@deskbell/api-client/admin";

export type StoredRouting = Schemas["StoredRouting"];
export type Routing = Schemas["Routing"];
export type Group = Schemas["Group"];
export type Rotation = Schemas["Turns"];
export type PreviewResult = Schemas["Rehearsal"];
export type PreviewStep = Schemas["RehearsedStep"];
