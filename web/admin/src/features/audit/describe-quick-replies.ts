/** The server logs only the current titles, so additions and removals are derived from the previous entry. */
import type { ActionFormatter } from "./action-labels.ts";
import { compareLists } from "./diff.ts";
import { asArray, formatList, quote } from "./format-values.ts";
import { phrase } from "./sentence.ts";

const formatTitles = (titles: readonly unknown[]) => formatList(titles.map(quote));
const describeReplies = (titles: readonly unknown[]) =>
  titles.length > 1
    ? phrase`the quick replies ${formatTitles(titles)}`
    : phrase`the quick reply ${formatTitles(titles)}`;

export const describeQuickReplies: ActionFormatter = ({ detail, previous }) => {
  const before = asArray(previous?.titles);
  const after = asArray(detail.titles);
  const fallback = [phrase`saved the quick replies: ${formatTitles(after) || "none remaining"}`];
  if (!previous) {
    return fallback;
  }
  const { added, removed } = compareLists({ from: before, to: after });
  if (added.length === 1 && removed.length === 1 && after.indexOf(added[0]) === before.indexOf(removed[0])) {
    return [phrase`renamed ${describeReplies(removed)} to ${formatTitles(added)}`];
  }
  if (added.length + removed.length > 0) {
    return [
      ...(added.length > 0 ? [phrase`added ${describeReplies(added)}`] : []),
      ...(removed.length > 0 ? [phrase`removed ${describeReplies(removed)}`] : []),
    ];
  }
  if (before.length !== after.length) {
    return fallback;
  }
  const isReordered = after.some((title, index) => title !== before[index]);
  return [
    isReordered ? phrase`reordered quick replies: ${formatTitles(after)}` : phrase`edited a quick reply`,
  ];
};
