import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";

export async function setActive(id: string, body: { active: boolean; stop_texts?: boolean }): Promise<void> {
  await unwrap(api.PATCH("/api/v1/users/{id}", { params: { path: { id } }, body }));
  // This also changes their recipient, tokens, invitations, and chats.
  await queryClient.invalidateQueries();
}
