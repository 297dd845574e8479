/** The server logs only the current titles, so additions and removals are derived from the previous entry. */
import type { Action } from "./actions.ts";
import { comeAndGone } from "./differences.ts";
import { say } from "./sentence.ts";
import { itemsOf, listed, quoted } from "./values.ts";

const titled = (titles: readonly unknown[]) => listed(titles.map(quoted));
const replies = (titles: readonly unknown[]) =>
  titles.length > 1 ? say`the quick replies ${titled(titles)}` : say`the quick reply ${titled(titles)}`;

export const quickReplies: Action = ({ detail, earlier }) => {
  const [was, is] = [itemsOf(earlier?.titles), itemsOf(detail.titles)];
  const all = [say`saved the quick replies: ${titled(is) || "none remaining"}`];
  if (!earlier) return all;
  const { come, gone } = comeAndGone({ from: was, to: is });
  if (come.length === 1 && gone.length === 1 && is.indexOf(come[0]) === was.indexOf(gone[0]))
    return [say`renamed ${replies(gone)} to ${titled(come)}`];
  if (come.length + gone.length > 0)
    return [
      ...(come.length > 0 ? [say`added ${replies(come)}`] : []),
      ...(gone.length > 0 ? [say`removed ${replies(gone)}`] : []),
    ];
  if (was.length !== is.length) return all;
  const isMoved = is.some((title, index) => title !== was[index]);
  return [isMoved ? say`reordered quick replies: ${titled(is)}` : say`edited a quick reply`];
};
