/** The "Email transcript" button and form. */
import type { Scene } from "../later/contract.ts";
import { around } from "../window/links.tsx";
import type { Visit } from "./visit.ts";
import { WORDS } from "./words.ts";

export function transcript(scene: Scene, visit: Visit) {
  const words = { ...scene.words, ...WORDS[scene.options.locale] };
  const { contact, identity } = scene.state;
  const { wantsMail, isMailing, mailedTo, mailProblem } = visit;
  const address = visit.address ?? contact?.email ?? identity?.visitor.email ?? "";

  const toggle = ({ currentTarget }: Event) => {
    // Safari doesn't focus tapped buttons, and the field only autofocuses if this button has focus.
    (currentTarget as HTMLElement).focus();
    visit.toggleMail();
  };
  const submit = (event: Event) => {
    event.preventDefault();
    void visit.mail((visit.address ?? address).trim());
  };
  return (
    <div class="transcript">
      <button type="button" class="link" aria-expanded={wantsMail} onClick={toggle}>
        {words.transcript}
      </button>
      {wantsMail && (
        <form id="mail" class="row" noValidate onSubmit={submit}>
          <input
            id="address"
            aria-label={words.email}
            aria-invalid={mailProblem === "emailProblem"}
            aria-describedby="mailed"
            placeholder={words.email}
            inputMode="email"
            autocomplete="email"
            maxLength={254}
            dir="ltr"
            value={address}
            onInput={({ currentTarget }) => visit.type("address", currentTarget.value)}
          />
          <button type="submit" class="primary" aria-disabled={isMailing}>
            {isMailing ? words.sending : words.send}
          </button>
        </form>
      )}
      <p id="mailed" role="status">
        {mailProblem && <span class="problem">{words[mailProblem]}</span>}
        {mailedTo && around(words.onItsWay, mailedTo)}
      </p>
    </div>
  );
}
