/** Fake rating and transcript endpoints. Both are off by default, as in a new installation. */
import type { AfterChat, Rate, Transcript } from "@deskbell/api-client";
import type { FakeChat } from "./chat.ts";

export class FakeAfterChat {
  /** Whether a closed chat asks for a rating. */
  asks = false;
  reviewUrl: string | null = null;
  mails = false;
  /** Ratings received. */
  ratings: Rate[] = [];
  mailedTo: string[] = [];

  answer(chat: FakeChat, what: string, text: string): [status: number, body: object] {
    const { asks, transcript } = this.#offers(chat);
    if (what === "rating") {
      if (!asks) return [409, { code: "not_asked" }];
      this.ratings.push(JSON.parse(text));
    }
    if (what !== "transcript") return [200, this.#offers(chat)];
    const { address } = JSON.parse(text) as Transcript;
    if (!/^\S+@\S+\.\S+$/.test(address)) return [422, { errors: [{ pointer: "/address" }] }];
    if (!transcript) return [409, { code: "not_offered" }];
    if (this.mailedTo.length > 0) return [409, { code: "too_many_transcripts" }];
    this.mailedTo.push(address);
    return [202, { address }];
  }

  #offers({ status, log }: FakeChat): AfterChat {
    const rating = this.ratings.at(-1)?.rating ?? null;
    return {
      asks: this.asks && status.closed,
      rating,
      has_words: this.ratings.some(({ words }) => words),
      review_url: rating && this.reviewUrl,
      transcript: this.mails && log.some(({ author, automatic }) => author === "agent" && !automatic),
    };
  }
}
