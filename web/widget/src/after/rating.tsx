/** The rating prompt. The buttons stay visible so the visitor can change their rating. */
import type { Scene } from "../later/contract.ts";
import type { Visit } from "./visit.ts";
import { WORDS } from "./words.ts";

const COMMENT_MAX = 500;
const THUMB = "M7 11v9H4v-9ZM7 11l4-7a2 2 0 0 1 2 2v4h5a2 2 0 0 1 2 2.4l-1.2 6a2 2 0 0 1-2 1.6H7";

export function rating(scene: Scene, visit: Visit) {
  const words = WORDS[scene.options.locale];
  const { offers, sending, ratingProblem } = visit;
  const chosen = sending?.rating ?? offers.rating;
  const reviews = offers.review_url ?? "";

  const thumb = (rating: "good" | "bad") => (
    <button
      type="button"
      class={`thumb row ${rating}`}
      aria-pressed={chosen === rating}
      onClick={() => visit.rate({ rating })}
    >
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={THUMB} />
      </svg>
      {words[rating]}
    </button>
  );
  const submit = (event: Event) => {
    event.preventDefault();
    const comment = visit.comment.trim();
    if (!comment) (event.currentTarget as Element).querySelector("textarea")?.focus();
    else if (chosen && !visit.sending?.words) void visit.rate({ rating: chosen, words: comment });
  };
  return (
    <div class="rating" role="group" aria-labelledby="helped">
      <h3 id="helped">{words.question}</h3>
      <div class="row">
        {thumb("good")}
        {thumb("bad")}
      </div>
      {visit.takesComment && (
        <form onSubmit={submit}>
          <label for="comment">{words.more}</label>
          <div class="row">
            <textarea
              id="comment"
              rows={2}
              maxLength={COMMENT_MAX}
              dir={visit.comment ? "auto" : undefined}
              value={visit.comment}
              onInput={({ currentTarget }) => visit.type("comment", currentTarget.value)}
            />
            <button type="submit" class="primary" aria-disabled={!!sending?.words}>
              {sending?.words ? scene.words.sending : scene.words.send}
            </button>
          </div>
        </form>
      )}
      <p role="status">
        {ratingProblem && <span class="problem">{words[ratingProblem]}</span>}
        {!ratingProblem && offers.rating && (offers.has_words ? words.thanksForWords : words.thanks)}
        {!ratingProblem && offers.rating === "bad" && ` ${words.forAnswer}`}
      </p>
      {/^https?:\/\//i.test(reviews) && (
        <a class="link" href={reviews} target="_blank" rel="noopener noreferrer">
          {words.review}
        </a>
      )}
    </div>
  );
}
