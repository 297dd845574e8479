/** Contact fields and validation, shared by the pre-chat form and the contact prompt. */
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { isOptInOnly } from "../chat/opt-in.ts";
import type { ContactInput } from "../chat/state.ts";
import { interpolate } from "./format.ts";
import { hasReplyChannel, isEmailOnly } from "./reply-channels.ts";
import { SmsCheckbox, smsNotice } from "./sms-consent.tsx";
import { charsOverLimit, type ViewProps } from "./view-props.ts";
import { pickContactFields, toPageVisitor } from "./visitor-change.ts";

type Field = "body" | "name" | "phone" | "email";

/** Deliberately loose: allows extra text around the address. */
const EMAIL = /[^\s@]@[^\s@]+\.[^\s@]/;
/** Some towns have numbers this short. */
const PHONE_DIGITS_MIN = 5;

const digitsOf = (phone: string) => phone.replace(/\P{N}/gu, "");

/** Only rendered fields are validated. */
export function useContactFields(
  view: ViewProps,
  needsName: boolean,
  submit: (details: ContactInput, body: string) => void,
  suggestedPhone = "",
) {
  const { state, options, strings, draft, typed, act, files } = view;
  const hasFiles = files?.part?.hint();
  const { rejected, info } = state;
  const saved = state.contact ? pickContactFields(state.contact) : state.identity?.visitor;
  const known = { ...toPageVisitor(options.visitor), ...saved, ...typed };
  const ref = useRef<HTMLFormElement>(null);

  const smsNumber = state.contact?.answers_to;
  const prefersEmail = (!smsNumber && state.contact?.mails_to) || (!(saved ?? known).phone && known.email);
  const [emailChoice, setByEmail] = useState<boolean | null>(prefersEmail ? true : null);
  // Reply channels may load late. Don't swap out a field the visitor has typed in.
  const byEmail = emailChoice ?? (isEmailOnly(info) && (saved?.phone ?? typed.phone) === undefined);

  const [invalidFields, setInvalidFields] = useState<readonly string[]>([]);
  /** Each submit moves focus to the first invalid field. */
  const [submitCount, setSubmitCount] = useState(0);
  /** The last submitted number. One that looks too short is flagged once, then accepted. */
  const [lastPhone, setLastPhone] = useState(saved?.phone);

  const contactField = byEmail ? "email" : "phone";
  /** Whether replies will go to this contact field. Visitors who get texts aren't promised email. */
  const receivesReplies = byEmail
    ? hasReplyChannel(info, "mail") && !smsNumber
    : hasReplyChannel(info, "text");
  const asksForConsent = !byEmail && info?.sms_consent_required;
  known.phone ??= suggestedPhone;

  // They may have agreed on another device, or by text. That covers only the saved number.
  const keepsTextedNumber = !!smsNumber && digitsOf(known.phone) === digitsOf(saved?.phone ?? "");
  const hadAgreed = keepsTextedNumber || (!!smsNumber && !!state.identity?.visitor.sms_consent);
  /** Once they've used the checkbox, editing the number doesn't change it. */
  const [consentChoice, setConsentChoice] = useState<boolean>();

  useLayoutEffect(() => {
    if (!rejected) {
      return;
    }
    setInvalidFields(rejected.fields);
    setSubmitCount(submitCount + 1);
  }, [rejected]);
  useLayoutEffect(() => {
    ref.current?.querySelector<HTMLElement>("[aria-invalid=true]")?.focus();
  }, [submitCount]);

  const input = (name: Field | "consent") => ref.current?.querySelector<HTMLInputElement>(`#${name}`);
  const text = (name: Field) => input(name)?.value.trim() ?? "";

  const validate = () => {
    const invalid: Field[] = [];
    const phone = text("phone");
    const digitsMin = (phone !== lastPhone && info?.phone_digits_min) || PHONE_DIGITS_MIN;

    if (!(text("body") || hasFiles) || charsOverLimit(text("body"))) {
      invalid.push("body");
    }
    if (needsName && !text("name")) {
      invalid.push("name");
    }
    if (!EMAIL.test(text("email"))) {
      invalid.push("email");
    }
    if (digitsOf(phone).length < digitsMin) {
      invalid.push("phone");
    }
    return invalid.filter(input);
  };

  const onSubmit = (event: Event) => {
    event.preventDefault();
    const invalid = validate();
    setInvalidFields(invalid);
    setSubmitCount(submitCount + 1);
    setLastPhone(text("phone") || lastPhone);
    if (invalid.length > 0) {
      return;
    }

    // The pre-chat form has one contact field. Keep an email from `identify` when that field is the phone.
    const email = needsName && toPageVisitor(options.visitor).email;
    const details: ContactInput = pickContactFields({
      name: text("name"),
      email,
      [contactField]: text(contactField),
    });
    const hasUncheckedBox = input("consent")?.checked === false;
    if (keepsTextedNumber && !hasUncheckedBox) {
      // Sending the number again would replace the consent that's on record.
      delete details.phone;
    } else if (!byEmail && isOptInOnly(info)) {
      // Without a checkbox, this is false. The server takes an omitted field for consent.
      details.sms_consent = !!input("consent")?.checked;
    } else if (receivesReplies && !byEmail) {
      details.agrees_to_texts = true;
    }

    submit(details, text("body"));
  };

  const onInput = ({ target }: Event) => {
    const { id, name, value, checked } = target as HTMLInputElement;
    if (id === "consent") {
      setConsentChoice(checked);
    } else if (name === "body") {
      act.typed(value);
    } else if (name) {
      Object.assign(typed, { [name]: value });
    }
    // While typing, clear errors that are fixed but don't add new ones.
    setInvalidFields(
      invalidFields.filter((entry) => entry !== name || validate().some((field) => field === entry)),
    );
  };

  const isInvalid = (name: Field) =>
    invalidFields.some((entry) => entry === name) && !(name === "body" && hasFiles && !draft);
  /** Props that link a field to its error message. */
  const field = (name: Field) => ({
    id: name,
    name,
    "aria-invalid": isInvalid(name),
    "aria-describedby": `${name}-problem${receivesReplies && name === contactField ? " terms" : ""}`,
  });

  const problem = (name: Field) => (
    <span class="problem" id={`${name}-problem`}>
      {isInvalid(name) &&
        (name === "body" && charsOverLimit(draft)
          ? interpolate(strings.tooLong, `${charsOverLimit(draft)}`)
          : strings[`${name}Problem`])}
    </span>
  );

  const nameInput = (label: string) => (
    <input
      {...field("name")}
      aria-label={label}
      placeholder={label}
      autocomplete="name"
      maxLength={100}
      defaultValue={known.name}
    />
  );

  const contact = () => (
    <>
      {nameInput(strings.name)}
      {problem("name")}
      <div class="row">
        <input
          key={contactField}
          {...field(contactField)}
          aria-label={strings[contactField]}
          placeholder={strings[contactField]}
          inputMode={byEmail ? "email" : "tel"}
          autocomplete={byEmail ? "email" : "tel"}
          maxLength={byEmail ? 254 : 100}
          defaultValue={known[contactField]}
          dir="ltr"
        />
      </div>
      {problem(contactField)}
      {asksForConsent && (
        <div class="row">
          <SmsCheckbox strings={strings} hasAgreed={consentChoice ?? hadAgreed} />
        </div>
      )}
      {receivesReplies && (
        <p class="terms" id="terms">
          {byEmail ? strings.mails : smsNotice(info, strings)}
        </p>
      )}
    </>
  );

  const switchChannel = (
    <button type="button" class="link" onClick={() => setByEmail(!byEmail)}>
      {byEmail ? strings.usePhone : strings.useEmail}
    </button>
  );

  return {
    form: { ref, noValidate: true, onSubmit, onInput },
    field,
    problem,
    nameInput,
    contact,
    switchChannel,
    known,
  };
}
