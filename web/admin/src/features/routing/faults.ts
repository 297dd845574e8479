/** Routing validation errors, keyed by the server's field paths. */
import { Problem } from "../../api/problem.ts";
import type { Routing } from "./types.ts";

export type Faults = Readonly<Record<string, string>>;

const LIST_MAX = 50;

export function faultsOf({ groups, share }: Routing): Faults {
  const faults: Record<string, string> = {};
  const names = groups.map(({ name }) => name.trim().toLowerCase());
  groups.forEach((group, place) => {
    const path = `groups/${place}`;
    if (names[place] === "") faults[`${path}/name`] = "Enter a group name.";
    else if (names.indexOf(names[place] ?? "") < place)
      faults[`${path}/name`] = "A group with this name already exists. Choose a different name.";
    if (group.members.length === 0) faults[`${path}/members`] = "Add at least one person.";
    if (group.turns?.at === "") faults[`${path}/turns/at`] = "Enter a shift change time.";
    for (const list of ["members", "pages", "words"] as const)
      if ((group[list]?.length ?? 0) > LIST_MAX) faults[`${path}/${list}`] = `You can add up to ${LIST_MAX}.`;
  });
  if (!(share.most >= 1 && share.most <= 20)) faults["share/most"] = "Enter a number from 1 to 20.";
  if (!(share.back_after_min >= 1 && share.back_after_min <= 30))
    faults["share/back_after_min"] = "Enter a number from 1 to 30.";
  return faults;
}

/** An error on a list item is reported on the list. */
export function refusedBy(error: Error | null): Faults {
  const fields = Object.entries(Problem.is(error) ? error.fields : {});
  return Object.fromEntries(fields.map(([path, words]) => [path.replace(/^routing\/|\/\d+$/g, ""), words]));
}
