import type { Schemas } from "@deskbell/api-client/admin";
import { api } from "../../api/client.ts";

type LoginRequest = Schemas["LogIn"] & { code?: string };

export async function logIn(credentials: LoginRequest): Promise<void> {
  await api.POST("/api/v1/session", { body: credentials });
}
