import { api, the } from "../../api/client.ts";
import { queries } from "../../app/queries.ts";

export async function setActive(id: string, body: { active: boolean; stop_texts?: boolean }): Promise<void> {
  await the(api.PATCH("/api/v1/users/{id}", { params: { path: { id } }, body }));
  // This also changes their recipient, tokens, invitations, and chats.
  await queries.invalidateQueries();
}
