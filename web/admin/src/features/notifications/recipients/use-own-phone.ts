/** Links a recipient to the logged-in user, and remembers on this device that they were asked. */
import { LocalStore } from "../../../app/local-store.ts";
import { toastError } from "../../../ui/toast.tsx";
import type { Recipient } from "../types.ts";
import { useEditRecipient } from "./mutations.ts";

const asked = new LocalStore<true>("deskbell:own-phone:", (value) => value === true || null);

export function useOwnPhone(userId: string) {
  const { mutate, isPending } = useEditRecipient();
  const remember = () => asked.set(userId, true);
  return {
    isPending,
    wasAsked: () => asked.all().has(userId),
    decline: remember,
    setOwn: ({ id }: Recipient, isOwn: boolean) =>
      mutate(
        { id, change: { user_id: isOwn ? userId : null } },
        { onSuccess: remember, onError: (error) => toastError("Couldn't save", error) },
      ),
  };
}
