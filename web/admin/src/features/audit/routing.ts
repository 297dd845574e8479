/** Audit log formatters for routing and time off. */
import { locale } from "../../ui/locale.ts";
import { counted } from "../notifications/words.ts";
import type { Action } from "./actions.ts";
import { changeIn, list, onOff, parts, type Teller, value } from "./differences.ts";
import type { Names } from "./names.ts";
import { say } from "./sentence.ts";
import { clock, type Fields, fieldsOf, itemsOf, listed, plain, quoted, type Reader } from "./values.ts";

/** The server omits routing that matches the defaults. */
const AT_FIRST = {
  groups: [],
  urgent: { owner_after_min: 3, everybody_after_min: 10 },
  share: { on: false, most: 4, back_after_min: 2 },
};

const step = (label: string) =>
  value(
    label,
    (minutes) => (minutes === 0 ? "immediately" : `after ${counted(Number(minutes), "minute")}`),
    "never",
  );

const rhythm: Reader = (turns) => {
  const { every, since, at } = fieldsOf(turns);
  const day = new Date(`${since}T00:00Z`).toLocaleDateString("en", { weekday: "long", timeZone: "UTC" });
  return `every ${every === "week" ? day : "day"} at ${clock(at)}`;
};

const turns: Teller = (change) => {
  const { from, to, of = "" } = change;
  if (from && to && rhythm(from) === rhythm(to)) return [say`changed who's on call for ${of}`];
  return value("Shift frequency", rhythm, "never")(change);
};

function groups(names: Names): Teller {
  const people: Reader = (ids) => listed(itemsOf(ids).map((id) => names.get(`recipient:${id}`) ?? "someone"));
  const edited = parts({
    name: ({ from, to }) => [say`renamed the group ${quoted(from)} to ${quoted(to)}`],
    members: value("Members", people),
    turns,
    pages: list("Pages"),
    words: list("Keywords", quoted),
  });
  return ({ from, to }) => {
    const [was, is] = [itemsOf(from).map(fieldsOf), itemsOf(to).map(fieldsOf)];
    if (is.length === 0) return [say`reset routing to notify everyone`];
    const among = (all: readonly Fields[], { id }: Fields) => all.find((other) => other.id === id);
    const made = ({ name, members, turns }: Fields) => {
      if (!turns) return say`created the group ${quoted(name)} with ${people(members)}`;
      const inTurn = say`created a rotation for ${people(members)}, changing shifts ${rhythm(turns)}`;
      return is.length > 1 ? say`${inTurn}, in the new group ${quoted(name)}` : inTurn;
    };
    return [
      ...is.flatMap((group) => {
        const before = among(was, group);
        return before ? edited({ from: before, to: group, of: quoted(group.name) }) : [made(group)];
      }),
      ...was.filter((group) => !among(is, group)).map(({ name }) => say`removed the group ${quoted(name)}`),
    ];
  };
}

const routing: Action = ({ detail, names }) => {
  const { from, to } = changeIn(detail);
  const told = parts({
    groups: groups(names),
    urgent: parts({
      owner_after_min: step("Notify the owner"),
      everybody_after_min: step("Notify everyone"),
      call_after_min: step("Call"),
    }),
    share: parts({
      on: onOff("Auto-assignment"),
      most: value("Max chats per person"),
      back_after_min: value("Time to accept (minutes)"),
    }),
  })({ from: fieldsOf(from).routing ?? AT_FIRST, to: fieldsOf(to).routing ?? AT_FIRST });
  return told.length > 0 ? told : [say`saved routing with no changes`];
};

const instant: Reader = (at) =>
  new Date(String(at)).toLocaleString(locale(), { dateStyle: "medium", timeStyle: "short" });
const span = ({ from, until }: Fields) => say`from ${instant(from)} until ${instant(until)}`;

export const ROUTING: Readonly<Record<string, Action>> = {
  "routing.update": routing,
  "absence.add": ({ detail }) => {
    const away = say`added time off for ${plain(detail.name)} ${span(detail)}`;
    return [detail.instead ? say`${away}, covered by ${plain(detail.instead)}` : away];
  },
  "absence.remove": ({ detail }) => [say`removed time off for ${plain(detail.name)} ${span(detail)}`],
};
