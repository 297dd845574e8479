/** Rating and transcript state for one conversation. Survives closing the widget. */
import type { AfterChat, Problem, Rate, Transcript } from "@deskbell/api-client";
import type { Identity } from "../chat/state.ts";
import type { Host } from "../part.ts";
import { type Answer, refusal, request, succeeded } from "../ports/server.ts";

const RETRY_MS = 10_000;

const NOTHING: AfterChat = {
  asks: false,
  rating: null,
  has_words: false,
  review_url: null,
  transcript: false,
};

const isAway = (answer: Answer | null) => refusal(answer).kind === "unreachable";

export class Visit {
  readonly identity: Identity | null;
  offers = NOTHING;
  /** The latest in-flight rating. */
  sending: Rate | undefined;
  comment = "";
  ratingProblem: "notSent" | "notSaved" | undefined;
  wantsMail = false;
  /** The typed email address. Undefined until the visitor edits the prefilled one. */
  address: string | undefined;
  isMailing = false;
  mailedTo: string | undefined;
  mailProblem: "notSent" | "notMailed" | "tooOften" | "emailProblem" | undefined;
  #host: Host;
  /** Serializes requests, so the last rating wins and responses arrive in order. */
  #turn: Promise<unknown> = Promise.resolve();

  constructor(host: Host, identity: Identity | null) {
    this.#host = host;
    this.identity = identity;
  }

  get takesComment(): boolean {
    return this.offers.asks && !!this.offers.rating && !this.offers.has_words;
  }

  get hasField(): boolean {
    return this.takesComment || (this.offers.transcript && this.wantsMail);
  }

  /** Retries while the server is unreachable. Returns a cancel function. */
  look(): () => void {
    let isWanted = true;
    const attempt = async () => {
      if (!isWanted) return;
      const answer = await this.#call("GET", "after-chat");
      if (!isWanted) return;
      if (succeeded(answer)) this.offers = answer.body as AfterChat;
      else if (isAway(answer)) setTimeout(attempt, RETRY_MS);
      this.#host.redraw();
    };
    void attempt();
    return () => {
      isWanted = false;
    };
  }

  type(field: "comment" | "address", text: string): void {
    this[field] = text;
    this.#host.redraw();
  }

  endQuestion(): void {
    this.offers = { ...this.offers, asks: false };
  }

  async rate(rate: Rate): Promise<void> {
    this.sending = rate;
    this.ratingProblem = undefined;
    this.#host.redraw();
    const answer = await this.#call("PUT", "rating", rate);
    if (succeeded(answer)) {
      // The visitor may have sent another message in the meantime.
      const offers = answer.body as AfterChat;
      this.offers = { ...offers, asks: offers.asks && this.offers.asks };
      this.ratingProblem = undefined;
    } else this.ratingProblem = isAway(answer) ? "notSent" : "notSaved";
    if (this.sending === rate) this.sending = undefined;
    this.#host.redraw();
  }

  toggleMail(): void {
    this.wantsMail = !this.wantsMail;
    this.mailProblem = undefined;
    this.#host.redraw();
  }

  async mail(address: string): Promise<void> {
    if (this.isMailing) return;
    this.isMailing = true;
    this.mailProblem = this.mailedTo = undefined;
    this.#host.redraw();
    const answer = await this.#call("POST", "transcript", { address });
    this.isMailing = false;
    if (succeeded(answer)) {
      this.mailedTo = (answer.body as Transcript).address;
      this.wantsMail = false;
    } else this.mailProblem = whyNotMailed(answer);
    this.#host.redraw();
  }

  #call(method: string, what: string, body?: Rate | Transcript): Promise<Answer | null> {
    const url = new URL(`conversations/${this.identity?.conversationId}/${what}`, this.#host.api);
    const answer = this.#turn.then(() => request(url, method, this.identity?.token, body));
    this.#turn = answer;
    return answer;
  }
}

function whyNotMailed(answer: Answer | null): Visit["mailProblem"] {
  if (!answer || isAway(answer)) return "notSent";
  const { code, errors } = answer.body as Partial<Problem>;
  if (code === "too_many_transcripts") return "tooOften";
  return errors?.length ? "emailProblem" : "notMailed";
}
