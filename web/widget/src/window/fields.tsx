/** Contact fields and validation, shared by the pre-chat form and the contact prompt. */
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Given } from "../chat/state.ts";
import { fill } from "./format.ts";
import { excess, type View } from "./view.ts";
import { named, personOf } from "./visitor.ts";
import { answersBy, mailsOnly } from "./ways.ts";

type Field = "body" | "name" | "phone" | "email";

/** Deliberately loose: allows extra text around the address. */
const EMAIL = /[^\s@]@[^\s@]+\.[^\s@]/;
/** Some towns have numbers this short. */
const PHONE_DIGITS_MIN = 5;

/** Only rendered fields are validated. */
export function useFields(
  view: View,
  needsName: boolean,
  handIn: (given: Given, body: string) => void,
  offered = "",
) {
  const { state, options, words, draft, typed, act, files, later } = view;
  const hasFiles = files?.part?.hint();
  const { rejected, info } = state;
  const said = state.contact ? named(state.contact) : state.identity?.visitor;
  const known = { ...personOf(options.visitor), ...said, ...typed };
  const ref = useRef<HTMLFormElement>(null);
  const texted = state.contact?.answers_to;
  const hasAddress = (!texted && state.contact?.mails_to) || (!(said ?? known).phone && known.email);
  const [chosen, setByMail] = useState<boolean | null>(hasAddress ? true : null);
  // Reply channels may load late. Don't swap out a field the visitor has typed in.
  const byMail = chosen ?? (mailsOnly(info) && (said?.phone ?? typed.phone) === undefined);
  const [wrong, setWrong] = useState<readonly string[]>([]);
  /** Each submit moves focus to the first invalid field. */
  const [tries, setTries] = useState(0);
  /** The last submitted number. One that looks too short is flagged once, then accepted. */
  const [doubted, setDoubted] = useState(said?.phone);
  const reach = byMail ? "email" : "phone";
  /** Whether replies will go to this contact field. Visitors who get texts aren't promised email. */
  const follows = byMail ? answersBy(info, "mail") && !texted : answersBy(info, "text");
  known.phone ??= offered;

  useLayoutEffect(() => {
    if (!rejected) return;
    setWrong(rejected.fields);
    setTries(tries + 1);
  }, [rejected]);
  useLayoutEffect(() => {
    ref.current?.querySelector<HTMLElement>("[aria-invalid=true]")?.focus();
  }, [tries]);

  const input = (name: Field) => ref.current?.querySelector<HTMLInputElement>(`#${name}`);
  const text = (name: Field) => input(name)?.value.trim() ?? "";
  const problems = () => {
    const found: Field[] = [];
    const phone = text("phone");
    const digitsMin = (phone !== doubted && info?.phone_digits_min) || PHONE_DIGITS_MIN;
    if (!(text("body") || hasFiles) || excess(text("body"))) found.push("body");
    if (needsName && !text("name")) found.push("name");
    if (!EMAIL.test(text("email"))) found.push("email");
    if (phone.replace(/\P{N}/gu, "").length < digitsMin) found.push("phone");
    return found.filter(input);
  };
  const onSubmit = (event: Event) => {
    event.preventDefault();
    const found = problems();
    setWrong(found);
    setTries(tries + 1);
    setDoubted(text("phone") || doubted);
    if (found.length > 0) return;
    // The pre-chat form has one contact field. Keep an email from `identify` when that field is the phone.
    const email = needsName && personOf(options.visitor).email;
    const given: Given = named({ name: text("name"), email, [reach]: text(reach) });
    if (follows && !byMail) given.agrees_to_texts = true;
    handIn(given, text("body"));
  };
  const onInput = ({ target }: Event) => {
    const { name, value } = target as HTMLInputElement;
    if (name === "body") act.typed(value);
    else Object.assign(typed, { [name]: value });
    // While typing, clear errors that are fixed but don't add new ones.
    setWrong(wrong.filter((one) => one !== name || problems().some((field) => field === one)));
  };

  const isWrong = (name: Field) =>
    wrong.some((one) => one === name) && !(name === "body" && hasFiles && !draft);
  /** Props that link a field to its error message. */
  const field = (name: Field) => ({
    id: name,
    name,
    "aria-invalid": isWrong(name),
    "aria-describedby": `${name}-problem${follows && name === reach ? " terms" : ""}`,
  });
  const problem = (name: Field) => (
    <span class="problem" id={`${name}-problem`}>
      {isWrong(name) &&
        (name === "body" && excess(draft)
          ? fill(words.tooLong, `${excess(draft)}`)
          : words[`${name}Problem`])}
    </span>
  );
  const contact = (besideAddress?: ComponentChildren) => (
    <>
      <input
        {...field("name")}
        aria-label={words.name}
        placeholder={words.name}
        autocomplete="name"
        maxLength={100}
        defaultValue={known.name}
      />
      {problem("name")}
      <div class="row">
        <input
          key={reach}
          {...field(reach)}
          aria-label={words[reach]}
          placeholder={words[reach]}
          inputMode={byMail ? "email" : "tel"}
          autocomplete={byMail ? "email" : "tel"}
          maxLength={byMail ? 254 : 100}
          defaultValue={known[reach]}
          dir="ltr"
        />
        {besideAddress}
      </div>
      {problem(reach)}
      {follows && (
        <p class="terms" id="terms">
          {byMail
            ? words.mails
            : info?.text_terms
              ? later?.consent(info.business_name, info.text_terms, options.locale)
              : words.texts}
        </p>
      )}
    </>
  );
  const otherWay = (
    <button type="button" class="link" onClick={() => setByMail(!byMail)}>
      {byMail ? words.usePhone : words.useEmail}
    </button>
  );
  return { form: { ref, noValidate: true, onSubmit, onInput }, field, problem, contact, otherWay, known };
}
