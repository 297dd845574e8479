/** Passkey login: the device signs a challenge from the server. */
import { api, unwrap } from "../../api/client.ts";
import { authenticateWithPasskey } from "../../webauthn/passkeys.ts";

export { PasskeyCanceled, supportsPasskeys } from "../../webauthn/passkeys.ts";

export async function logInWithPasskey(): Promise<void> {
  const { challenge_id, options } = await unwrap(api.POST("/api/v1/session/passkey/begin"));
  const credential = await authenticateWithPasskey(options);
  await api.POST("/api/v1/session/passkey", { body: { challenge_id, credential } });
}
