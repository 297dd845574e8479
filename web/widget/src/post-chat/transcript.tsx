/** The "Email transcript" button and form. */

import { interpolateLtr } from "../ui/bidi.tsx";
import type { PostChatProps } from "./contract.ts";
import type { PostChatSession } from "./session.ts";
import { STRINGS } from "./strings.ts";

export function renderTranscriptForm(props: PostChatProps, session: PostChatSession) {
  const strings = { ...props.words, ...STRINGS[props.options.locale] };
  const { contact, identity } = props.state;
  const { isEmailFormOpen, isEmailing, emailedTo, emailError } = session;
  const address = session.address ?? contact?.email ?? identity?.visitor.email ?? "";

  // The server ends a transcript at the last reply, so that no one can email unreviewed text to a stranger.
  const written = props.state.timeline.messages.filter(({ author }) => author !== "auto");
  const omitsLastWords = written[written.length - 1]?.author === "visitor";

  const toggle = ({ currentTarget }: Event) => {
    // Safari doesn't focus tapped buttons, and the field only autofocuses if this button has focus.
    (currentTarget as HTMLElement).focus();
    session.toggleEmailForm();
  };

  const submit = (event: Event) => {
    event.preventDefault();
    void session.emailTranscript((session.address ?? address).trim());
  };

  return (
    <div class="transcript">
      <button type="button" class="link" aria-expanded={isEmailFormOpen} onClick={toggle}>
        {strings.transcript}
      </button>
      {isEmailFormOpen && (
        <form id="mail" class="row" noValidate onSubmit={submit}>
          <input
            id="address"
            aria-label={strings.email}
            aria-invalid={emailError === "emailProblem"}
            aria-describedby="mailed"
            placeholder={strings.email}
            inputMode="email"
            autocomplete="email"
            maxLength={254}
            dir="ltr"
            value={address}
            onInput={({ currentTarget }) => session.setField("address", currentTarget.value)}
          />
          <button type="submit" class="primary" aria-disabled={isEmailing}>
            {isEmailing ? strings.sending : strings.send}
          </button>
        </form>
      )}
      <p id="mailed" role="status">
        {emailError && <span class="problem">{strings[emailError]}</span>}
        {isEmailFormOpen && !emailError && omitsLastWords && strings.endsAtReply}
        {emailedTo && interpolateLtr(strings.emailQueued, emailedTo)}
      </p>
    </div>
  );
}
