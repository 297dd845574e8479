import { api, unwrap } from "../../api/client.ts";
import { refetchAccount } from "./refetch-account.ts";

export async function rename(name: string): Promise<void> {
  await unwrap(api.PUT("/api/v1/me", { body: { name } }));
  await refetchAccount();
}
