/** Passkey login: the device signs a challenge from the server. */
import { api, the } from "../../api/client.ts";
import { askPasskey } from "../../webauthn/passkeys.ts";

export { havePasskeys, PasskeyCancelled } from "../../webauthn/passkeys.ts";

export async function logInWithPasskey(): Promise<void> {
  const { challenge_id, options } = await the(api.POST("/api/v1/session/passkey/begin"));
  const credential = await askPasskey(options);
  await api.POST("/api/v1/session/passkey", { body: { challenge_id, credential } });
}
