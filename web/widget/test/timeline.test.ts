import * as fc from "fast-check";
import { expect, test } from "vitest";
import { countUnreadAfter, EMPTY_TIMELINE, hasGap, type Message, withMessage } from "../src/chat/timeline.ts";

const message = (seq: number, author: Message["author"] = "agent"): Message => ({
  id: `m${seq}`,
  seq,
  author,
  body: "Hello",
  createdAt: "",
});

test("timeline stays sorted and deduplicated for any arrival order", () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 30 })), (seqs) => {
      const timeline = seqs.reduce((acc, seq) => withMessage(acc, message(seq)), EMPTY_TIMELINE);
      const present = [...new Set(seqs)].sort((a, b) => a - b);
      expect(timeline.messages.map(({ seq }) => seq)).toEqual(present);
      let upTo = 0;
      while (present.includes(upTo + 1)) {
        upTo += 1;
      }
      expect(timeline.upTo).toBe(upTo);
      expect(hasGap(timeline)).toBe(present.length > upTo);
    }),
  );
});

test("unread count includes only unseen agent messages", () => {
  const authors = ["visitor", "agent", "agent", "visitor", "agent"] as const;
  const timeline = authors.reduce(
    (acc, author, i) => withMessage(acc, message(i + 1, author)),
    EMPTY_TIMELINE,
  );
  expect([0, 2, 3, 5].map((seen) => countUnreadAfter(timeline, seen))).toEqual([3, 2, 1, 0]);
});
