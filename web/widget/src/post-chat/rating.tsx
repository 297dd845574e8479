/** The rating prompt. The buttons stay visible so the visitor can change their rating. */
import type { PostChatProps } from "./contract.ts";
import type { PostChatSession } from "./session.ts";
import { STRINGS } from "./strings.ts";

const COMMENT_MAX = 500;
const THUMB_PATH = "M7 11v9H4v-9ZM7 11l4-7a2 2 0 0 1 2 2v4h5a2 2 0 0 1 2 2.4l-1.2 6a2 2 0 0 1-2 1.6H7";

export function renderRating(props: PostChatProps, session: PostChatSession) {
  const strings = STRINGS[props.options.locale];
  const { offers, sending, ratingError } = session;
  const selected = sending?.rating ?? offers.rating;
  const reviewUrl = offers.review_url ?? "";

  const thumb = (rating: "good" | "bad") => (
    <button
      type="button"
      class={`thumb row ${rating}`}
      aria-pressed={selected === rating}
      onClick={() => session.rate({ rating })}
    >
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={THUMB_PATH} />
      </svg>
      {strings[rating]}
    </button>
  );

  const submit = (event: Event) => {
    event.preventDefault();
    const comment = session.comment.trim();
    if (!comment) {
      (event.currentTarget as Element).querySelector("textarea")?.focus();
    } else if (selected && !session.sending?.words) {
      void session.rate({ rating: selected, words: comment });
    }
  };

  return (
    <div class="rating" role="group" aria-labelledby="helped">
      <h3 id="helped">{strings.question}</h3>
      <div class="row">
        {thumb("good")}
        {thumb("bad")}
      </div>
      {session.acceptsComment && (
        <form onSubmit={submit}>
          <label for="comment">{strings.more}</label>
          <div class="row">
            <textarea
              id="comment"
              rows={2}
              maxLength={COMMENT_MAX}
              dir={session.comment ? "auto" : undefined}
              value={session.comment}
              onInput={({ currentTarget }) => session.setField("comment", currentTarget.value)}
            />
            <button type="submit" class="primary" aria-disabled={!!sending?.words}>
              {sending?.words ? props.words.sending : props.words.send}
            </button>
          </div>
        </form>
      )}
      <p role="status">
        {ratingError && <span class="problem">{strings[ratingError]}</span>}
        {!ratingError && offers.rating && (offers.has_words ? strings.thanksForComment : strings.thanks)}
        {!ratingError && offers.rating === "bad" && ` ${strings.replyHint}`}
      </p>
      {/^https?:\/\//i.test(reviewUrl) && (
        <a class="link" href={reviewUrl} target="_blank" rel="noopener noreferrer">
          {strings.review}
        </a>
      )}
    </div>
  );
}
