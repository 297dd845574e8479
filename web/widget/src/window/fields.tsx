/** What the first form and the later question share: the fields for name and number, and the complaints about them. */
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Given } from "../chat/state.ts";
import { fill } from "./format.ts";
import { excess, type View } from "./view.ts";
import { named, personOf } from "./visitor.ts";
import { answersBy, mailsOnly } from "./ways.ts";

type Field = "body" | "name" | "phone" | "email";

/** Words around an address are no reason to turn somebody away. */
const EMAIL = /[^\s@]@[^\s@]+\.[^\s@]/;
/** Some towns have numbers this short. */
const PHONE_DIGITS_MIN = 5;

/** Only the fields that are drawn are checked. */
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
  // The ways may be told late, and then take no field from somebody who types in it.
  const byMail = chosen ?? (mailsOnly(info) && (said?.phone ?? typed.phone) === undefined);
  const [wrong, setWrong] = useState<readonly string[]>([]);
  /** Grows with each try, which leads to what is wrong. */
  const [tries, setTries] = useState(0);
  /** The number as it was handed in before: one that seems too short is asked about once, then believed. */
  const [doubted, setDoubted] = useState(said?.phone);
  const reach = byMail ? "email" : "phone";
  /** Whether answers go to what is asked for. Whoever is texted is promised no mail. */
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
    // The first form has one contact field. An address from `identify` is kept when that field is the phone.
    const email = needsName && personOf(options.visitor).email;
    const given: Given = named({ name: text("name"), email, [reach]: text(reach) });
    if (follows && !byMail) given.agrees_to_texts = true;
    handIn(given, text("body"));
  };
  const onInput = ({ target }: Event) => {
    const { name, value } = target as HTMLInputElement;
    if (name === "body") act.typed(value);
    else Object.assign(typed, { [name]: value });
    // What is mended is not complained of any more; what is not yet filled in is not complained of while somebody types.
    setWrong(wrong.filter((one) => one !== name || problems().some((field) => field === one)));
  };

  const isWrong = (name: Field) =>
    wrong.some((one) => one === name) && !(name === "body" && hasFiles && !draft);
  /** What a field and its complaint have in common. */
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
