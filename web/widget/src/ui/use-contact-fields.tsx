/** Contact fields and validation, shared by the pre-chat form and the contact prompt. */
import { useLayoutEffect, useRef, useState } from "preact/hooks";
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

/** With fewer digits, a number could be the end of a different one. */
const NATIONAL_DIGITS_MIN = 9;

const digitsOf = (phone: string) => phone.replace(/\P{N}/gu, "");

/** One may have a country code in place of the other's leading zero. */
function isSameNumber(typed: string, saved: string): boolean {
  const national = (phone: string) => digitsOf(phone).replace(/^0+/, "");
  const addsCountryCode = (long: string, short: string) =>
    national(short).length >= NATIONAL_DIGITS_MIN && national(long).endsWith(national(short));
  return (
    digitsOf(typed) === digitsOf(saved) || addsCountryCode(typed, saved) || addsCountryCode(saved, typed)
  );
}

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
  // A change that's still being sent is newer than the server's copy.
  const sending = state.identity?.given;
  const saved = state.contact
    ? { ...pickContactFields(state.contact), ...pickContactFields(sending ?? {}) }
    : state.identity?.visitor;
  const known = { ...toPageVisitor(options.visitor), ...saved, ...typed };
  const ref = useRef<HTMLFormElement>(null);

  const isWithdrawing = sending?.sms_consent === false;
  const smsNumber = !isWithdrawing && state.contact?.answers_to;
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
  const canEmail = hasReplyChannel(info, "mail") && !state.contact?.text_only;
  /** Whether replies will go to this contact field. */
  const receivesReplies = byEmail ? canEmail : hasReplyChannel(info, "text");
  const hasNote = receivesReplies || (byEmail && !!info);
  const asksForConsent = !byEmail && info?.sms_consent_required;
  /** Saving without a number stops texts to the saved one, which the team keeps for calls. */
  const canWithdraw = !needsName && !!saved?.phone;

  // Without a checkbox, saving a number is consent, so one that was withdrawn has to be typed again.
  const isNumberWithdrawn = (isWithdrawing || state.contact?.sms_declined) && !info?.sms_opt_in_only;
  known.phone = isNumberWithdrawn ? (typed.phone ?? "") : (known.phone ?? suggestedPhone);

  // They may have agreed on another device, or by text. That covers only the saved number.
  const keepsTextedNumber = !!smsNumber && isSameNumber(known.phone, state.contact?.phone ?? "");
  const isCorrection = !!smsNumber && !!known.phone && !!state.identity?.visitor.sms_consent;
  const hadAgreed = keepsTextedNumber || isCorrection;
  const isNumberRestored = !!typed.phone && !keepsTextedNumber;
  /** Once they've used the checkbox, editing the number doesn't change it. A number from the last page has no consent. */
  const [consentChoice, setConsentChoice] = useState<boolean | undefined>(
    isNumberRestored ? false : undefined,
  );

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
    // The server would keep a saved name that's sent blank.
    if ((needsName || state.contact?.name) && !text("name")) {
      invalid.push("name");
    }
    if (!EMAIL.test(text("email"))) {
      invalid.push("email");
    }
    if (digitsOf(phone).length < digitsMin && (phone || !canWithdraw)) {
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
    if (canWithdraw && !details.phone) {
      details.sms_consent = false;
    } else if (keepsTextedNumber && !hasUncheckedBox && !sending?.phone) {
      // Sending the number again would replace the consent that's on record.
      delete details.phone;
    } else if (!byEmail && info?.sms_opt_in_only) {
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
    } else if (name && name !== "urgent") {
      act.typedContact({ [name]: value });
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
    "aria-describedby": `${name}-problem${hasNote && name === contactField ? " terms" : ""}`,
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
      {hasNote && (
        <p class="terms" id="terms">
          {byEmail ? strings[canEmail ? "mails" : "noMails"] : smsNotice(info, strings)}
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
