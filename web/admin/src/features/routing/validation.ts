/** Routing validation errors, keyed by the server's field paths. */
import { Problem } from "@deskbell/core/api/problem.ts";
import type { Routing } from "./types.ts";

export type RoutingErrors = Readonly<Record<string, string>>;

const LIST_MAX = 50;

export function validateRouting({ groups, share }: Routing, stored: Routing): RoutingErrors {
  const errors: Record<string, string> = {};
  const names = groups.map(({ name }) => name.trim().toLowerCase());

  groups.forEach((group, index) => {
    const path = `groups/${index}`;
    if (names[index] === "") {
      errors[`${path}/name`] = "Enter a group name.";
    } else if (names.indexOf(names[index] ?? "") < index) {
      errors[`${path}/name`] = "A group with this name already exists. Choose a different name.";
    }
    const wasAlreadyEmpty = stored.groups.some(({ id, members }) => id === group.id && members.length === 0);
    if (group.members.length === 0 && !wasAlreadyEmpty) {
      errors[`${path}/members`] = "Add at least one person.";
    }
    if (group.turns?.at === "") {
      errors[`${path}/turns/at`] = "Enter a shift change time.";
    }
    for (const list of ["members", "pages", "words"] as const) {
      if ((group[list]?.length ?? 0) > LIST_MAX) {
        errors[`${path}/${list}`] = `You can add up to ${LIST_MAX}.`;
      }
    }
  });

  if (!(share.most >= 1 && share.most <= 20)) {
    errors["share/most"] = "Enter a number from 1 to 20.";
  }
  if (!(share.back_after_min >= 1 && share.back_after_min <= 30)) {
    errors["share/back_after_min"] = "Enter a number from 1 to 30.";
  }

  return errors;
}

/** An error on a list item is reported on the list. */
export function serverFieldErrors(error: Error | null): RoutingErrors {
  const fields = Object.entries(Problem.is(error) ? error.fields : {});
  return Object.fromEntries(
    fields.map(([path, message]) => [path.replace(/^routing\/|\/\d+$/g, ""), message]),
  );
}
