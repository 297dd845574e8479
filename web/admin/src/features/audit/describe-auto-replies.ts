/** The server logs a snapshot of the auto-replies, so changes are derived from the previous entry. */
import { TITLES } from "../auto-replies/titles.ts";
import { pluralize } from "../notifications/strings.ts";
import type { ActionFormatter } from "./action-labels.ts";
import { type ChangeFormatter, diffFields, uniqueKeys } from "./diff.ts";
import { asRecord, formatLanguage, quote } from "./format-values.ts";
import { phrase } from "./sentence.ts";

const DEFAULT_REPLY = { on: true, texts: {} };
/** The baseline when no previous entry is loaded. */
const DEFAULTS = {
  closed: DEFAULT_REPLY,
  urgent: DEFAULT_REPLY,
  late: DEFAULT_REPLY,
  safety: DEFAULT_REPLY,
  late_after_min: 10,
};

const diffTexts =
  (title: string): ChangeFormatter =>
  ({ from, to }) => {
    const before = asRecord(from);
    const after = asRecord(to);
    return uniqueKeys(before, after)
      .filter((tag) => before[tag] !== after[tag])
      .map(
        (tag) =>
          phrase`set the auto-reply “${title}” in ${formatLanguage(tag)} to ${after[tag] ? quote(after[tag]) : "the default message"}`,
      );
  };

const diffReply = (title: string) =>
  diffFields({
    on: ({ to }) => [phrase`turned ${to ? "on" : "off"} the auto-reply “${title}”`],
    texts: diffTexts(title),
  });

const diffAutoReplies = diffFields({
  closed: diffReply(TITLES.closed),
  urgent: diffReply(TITLES.urgent),
  late: diffReply(TITLES.late),
  safety: diffReply(TITLES.safety),
  late_after_min: ({ to }) => [
    phrase`set the auto-reply “${TITLES.late}” to send after ${pluralize(Number(to), "minute")}`,
  ],
});

export const describeAutoReplies: ActionFormatter = ({ detail, previous }) => {
  const sentences = diffAutoReplies({ from: { ...DEFAULTS, ...previous }, to: { ...DEFAULTS, ...detail } });
  return sentences.length > 0 ? sentences : [phrase`saved auto-replies`];
};
