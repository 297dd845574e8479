/** Collects the owner's phone number. */

import { type FormEvent, useState } from "react";
import { Problem } from "../../api/problem.ts";
import type { Me } from "../../api/types.ts";
import { Button } from "../../ui/button.tsx";
import { Checkbox } from "../../ui/checkbox.tsx";
import { showFault } from "../../ui/faults.ts";
import { Notice } from "../../ui/notice.tsx";
import { useAdd, useEdit } from "../notifications/recipients/changes.ts";
import { useOwnPhone } from "../notifications/recipients/own-phone.ts";
import { PhoneField } from "../notifications/recipients/phone-field.tsx";
import { useTest } from "../notifications/test/run.ts";
import type { Recipient } from "../notifications/types.ts";
import { readable } from "../notifications/words.ts";
import styles from "./page.module.css";

interface Props {
  me: Me;
  recipients: readonly Recipient[];
  /** Whether the user came back to correct their number. */
  isChanging: boolean;
  onDone: () => void;
}

export function Phone({ me, recipients, isChanging, onDone }: Props) {
  const own = recipients.find(({ user_id }) => user_id === me.id) ?? recipients[0];
  const [changed, setChanged] = useState(isChanging ? own : undefined);
  const [phone, setPhone] = useState(changed ? readable(changed.phone) : "");
  const [pressed, setPressed] = useState(false);
  const [add, edit] = [useAdd(), useEdit()];
  const test = useTest();
  const { setOwn } = useOwnPhone(me.id);
  const saving = changed ? edit : add;
  const isKnown = recipients.length > 0 && !changed;
  const change = (recipient: Recipient) => {
    setChanged(recipient);
    setPhone(readable(recipient.phone));
  };
  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    if (phone.trim() === "" && isKnown) return onDone();
    setPressed(true);
    if (phone.trim() === "") return showFault(event.currentTarget);
    const role = isKnown ? "manager" : "owner";
    // Users don't need to verify their own number.
    const number = { phone: phone.trim(), verified: true };
    const onSuccess = () => {
      // The last test went to a different number.
      test.forget();
      onDone();
    };
    const element = event.currentTarget;
    const then = { onSuccess, onError: () => showFault(element) };
    if (changed) edit.mutate({ id: changed.id, change: number }, then);
    else add.mutate({ name: me.name, role, ...number, ...(!isKnown && { user_id: me.id }) }, then);
  };
  const refused = Problem.is(saving.error) ? saving.error.fields.phone : undefined;
  return (
    <form className={styles.step} onSubmit={submit} noValidate>
      {saving.error && !refused && <Notice kind="bad">{saving.error.message}</Notice>}
      {isKnown && (
        <ul className="lines" aria-label="Current recipients">
          {recipients.map((one) => (
            <li key={one.id} className="flush">
              <span className={styles.known}>
                <bdi>{one.name}</bdi>
                <small dir="ltr">{readable(one.phone)}</small>
              </span>
              <Button look="quiet" aria-label={`Change number for ${one.name}`} onClick={() => change(one)}>
                Change
              </Button>
            </li>
          ))}
        </ul>
      )}
      {isKnown && own && (
        <Checkbox
          label={`${readable(own.phone)} is my phone`}
          hint="Chats you handle by text will be linked to your account."
          checked={own.user_id === me.id}
          onChange={(isOwn) => setOwn(own, isOwn)}
        />
      )}
      <PhoneField
        key={changed?.id}
        label={
          changed
            ? `Mobile number for ${changed.name}`
            : isKnown
              ? "Another number (optional)"
              : "Your mobile number"
        }
        autoFocus={!isKnown}
        value={phone}
        pressed={pressed}
        error={pressed && phone.trim() === "" && !isKnown ? "Enter a phone number." : refused}
        onChange={(next) => {
          setPhone(next);
          saving.reset();
        }}
      />
      <div className={styles.actions}>
        {!isKnown && (
          <Button look="quiet" onClick={onDone}>
            {changed ? "Keep current number" : "Skip for now"}
          </Button>
        )}
        <Button look="primary" type="submit" busy={saving.isPending}>
          {saving.isPending ? "Saving…" : "Continue"}
        </Button>
      </div>
    </form>
  );
}
