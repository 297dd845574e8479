import type { Member } from "@deskbell/core/api/types.ts";

export const ROLES = {
  admin: { name: "Administrator", hint: "Can reply to chats, change all settings, and manage the team." },
  agent: { name: "Agent", hint: "Can reply to chats and view settings, but can't change them." },
} as const;

export function formatLoginMethods({ totp, passkeys }: Pick<Member, "totp" | "passkeys">): string {
  const methods = [totp ? "Password with two-factor" : "Password"];
  if (passkeys) {
    methods.push(passkeys === 1 ? "passkey" : `${passkeys} passkeys`);
  }
  return methods.join(", ");
}
