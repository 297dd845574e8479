/** Manages the secret the business's website uses to sign tokens for logged-in customers. */
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, the } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { queries } from "../../app/queries.ts";
import { Button } from "../../ui/button.tsx";
import { Confirm } from "../../ui/confirm.tsx";
import { CopyBox } from "../../ui/copy.tsx";
import { Fold } from "../../ui/fold.tsx";
import { Section } from "../../ui/section.tsx";
import { toastError } from "../../ui/toast.tsx";
import styles from "./page.module.css";
import { type Identity, identityQuery } from "./queries.ts";
import { Secret } from "./secret.tsx";

const EXAMPLE = `// On your server
const claims = { sub: String(user.id), name: user.name, email: user.email };
const token = jwt.sign(claims, secret, { expiresIn: "12h" });

// In your page
deskbell.identify({ token });`;

async function change(call: Promise<{ data?: Identity }>): Promise<void> {
  try {
    queries.setQueryData(identityQuery.queryKey, await the(call));
  } catch (error) {
    if (!Problem.is(error, "settings_changed")) throw error;
    await queries.invalidateQueries({ queryKey: identityQuery.queryKey });
    throw new Error("Someone else just changed the secret. Review it before you try again.");
  }
}

const renew = () => change(api.POST("/api/v1/identity"));
const remove = () => change(api.DELETE("/api/v1/identity"));

export function KnownCustomers({ identity: { secret, old_secret_until } }: { identity: Identity }) {
  const [isShown, setShown] = useState(false);
  const [isAsked, setAsked] = useState(false);
  const make = useMutation({
    mutationFn: renew,
    onSuccess: () => setShown(true),
    onError: (error) => toastError("Couldn't create secret", error),
  });
  const next = isShown ? "Hide secret" : "Show secret";
  return (
    <Section
      title="Identity verification"
      anchor="known-customers"
      text="Verify customers who log in to your website, so you know who you're chatting with."
    >
      <div className={styles.buttons}>
        <Button small busy={make.isPending} onClick={() => (secret ? setShown(!isShown) : make.mutate())}>
          {secret ? next : "Create secret"}
        </Button>
        {secret && (
          <Button small look="grey" onClick={() => setAsked(true)}>
            Remove secret
          </Button>
        )}
      </div>
      {secret && isShown && (
        <Secret
          secret={secret}
          oldUntil={old_secret_until}
          purpose="Store this secret on your server. Never include it in a web page."
          renew={renew}
        />
      )}
      <Fold title="Example">
        <p>Sign a JWT with HS256. Include “sub” (your ID for the customer) and “exp” (within 24 hours).</p>
        <CopyBox text={EXAMPLE} what="the example" />
      </Fold>
      <Confirm
        open={isAsked}
        onClose={() => setAsked(false)}
        title="Remove secret?"
        action="Remove"
        run={remove}
      >
        Customers can still chat, but their identity won't be verified in new chats.
      </Confirm>
    </Section>
  );
}
