/** Picks one of a Twilio account's numbers, and asks before taking it over from another system. */
import type { Schemas } from "@deskbell/api-client/admin";
import { formatPhone } from "@deskbell/core/phone.ts";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Checkbox, CheckboxGroup } from "../../ui/checkbox.tsx";
import { SelectField } from "../../ui/field.tsx";
import { useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { asSentence } from "../health/strings.ts";
import { registrationQuery } from "./queries.ts";

type TwilioNumber = Schemas["TwilioNumber"];
export type NumberChoice = Omit<Schemas["ConnectTwilio"], "credentials">;

interface Props {
  credentials: Schemas["TwilioCredentials"];
  numbers: readonly TwilioNumber[];
  current: string | null | undefined;
  onConnect: (choice: NumberChoice) => Promise<void>;
  onBack: () => void;
}

export function NumberForm({ credentials, numbers, current, onConnect, onBack }: Props) {
  const [choice, setChoice] = useState<NumberChoice>({ phone_number: suggestNumber(numbers, current) });
  const number = numbers.find(({ phone_number }) => phone_number === choice.phone_number);
  const connect = useMutation({ mutationFn: () => onConnect(choice) });

  // A first number has nothing to lose, but a change can swap a working number for a blocked one.
  const isChange = Boolean(current) && current !== choice.phone_number && !connect.isPending;
  const registration = useQuery({
    ...registrationQuery(credentials, choice.phone_number),
    enabled: isChange,
  });
  const blocked = registration.isError
    ? "couldn't check whether carriers allow its texts"
    : registration.data?.problem;

  const needsTakeover = number?.texts_go_to && !choice.take_over_texts;
  const { form, errorOf, formError } = useForm(
    {
      phone_number: needsTakeover
        ? "Send this number's texts to Deskbell, or choose another number."
        : undefined,
    },
    connect.error,
    connect.mutate,
  );

  const connectLabel = isChange && blocked ? "Connect anyway" : "Connect number";
  return (
    <form className="stack" {...form}>
      <SelectField
        label="Twilio number"
        autoFocus
        hint={
          number?.can_call
            ? "Texts and calls will come from this number."
            : "This number can't call you about emergencies."
        }
        value={choice.phone_number}
        error={errorOf("phone_number")}
        onChange={({ target }) => setChoice({ phone_number: target.value })}
      >
        {numbers.map((option) => (
          <option key={option.phone_number} value={option.phone_number} disabled={!option.can_text}>
            {describe(option)}
          </option>
        ))}
      </SelectField>
      {number && isInUse(number) && (
        <CheckboxGroup label="Another system uses this number">
          {number.texts_go_to && (
            <Checkbox
              label="Send its texts to Deskbell"
              hint={`${number.texts_go_to} will stop getting them until you disconnect.`}
              checked={choice.take_over_texts ?? false}
              onChange={(take_over_texts) => setChoice({ ...choice, take_over_texts })}
            />
          )}
          {number.calls_go_to && (
            <Checkbox
              label="Send its calls to Deskbell"
              hint={`Otherwise, ${number.calls_go_to} keeps answering them.`}
              checked={choice.take_over_calls ?? false}
              onChange={(take_over_calls) => setChoice({ ...choice, take_over_calls })}
            />
          )}
        </CheckboxGroup>
      )}
      {isChange && blocked && (
        <Notice kind="bad">
          {asSentence(blocked)} Keep your current number until this one is approved, or your team and
          customers may get no texts.
        </Notice>
      )}
      {isChange && number?.is_us_local && (
        <Notice kind="warning">
          Twilio registers each number separately from its campaign, which can take a day. Carriers block its
          texts until then, and Deskbell can't check for this, so send a test as soon as you connect. A sole
          proprietor's campaign can have only one number, so expect a gap: turn on push notifications or email
          before you swap numbers in the Twilio Console.
        </Notice>
      )}
      {isChange && current && (
        <Notice kind="warning">
          Texts and calls to {formatPhone(current)} will keep reaching Deskbell until you release it. Replies
          will come from the new number. Have your team save it as a contact, or a silenced phone won't ring
          for an emergency.
        </Notice>
      )}
      {formError && <Notice kind="bad">{formError}</Notice>}
      <div className="buttons">
        <Button variant="primary" type="submit" busy={connect.isPending} disabled={registration.isLoading}>
          {connect.isPending ? "Connecting…" : connectLabel}
        </Button>
        <Button variant="quiet" disabled={connect.isPending} onClick={onBack}>
          Back
        </Button>
      </div>
    </form>
  );
}

const isInUse = ({ texts_go_to, calls_go_to }: TwilioNumber) => Boolean(texts_go_to || calls_go_to);

function suggestNumber(numbers: readonly TwilioNumber[], current: Props["current"]): string {
  const usable = numbers.filter(({ can_text }) => can_text);
  const best =
    usable.find(({ phone_number }) => phone_number === current) ??
    usable.find((number) => !isInUse(number)) ??
    usable[0];
  return best?.phone_number ?? "";
}

function describe(number: TwilioNumber): string {
  const phone = formatPhone(number.phone_number);
  if (!number.can_text) {
    return `${phone} · can't text`;
  }
  if (isInUse(number)) {
    return `${phone} · in use`;
  }
  return number.can_call ? phone : `${phone} · texts only`;
}
