/** Audit log formatters for routing and time off. */
import { formatWeekday } from "@deskbell/core/time/format.ts";
import { locale } from "@deskbell/core/time/locale.ts";
import { pluralize } from "../notifications/strings.ts";
import type { ActionFormatter } from "./action-labels.ts";
import { type ChangeFormatter, diffFields, diffList, diffToggle, diffValue, parseChange } from "./diff.ts";
import {
  asArray,
  asRecord,
  type Fields,
  formatList,
  formatTime,
  formatValue,
  quote,
  type ValueFormatter,
} from "./format-values.ts";
import type { NameIndex } from "./resolve-names.ts";
import { phrase } from "./sentence.ts";

/** The server omits routing that matches the defaults. */
const DEFAULT_ROUTING = {
  groups: [],
  urgent: { owner_after_min: 3, everybody_after_min: 10 },
  share: { on: false, most: 4, back_after_min: 2 },
};

const diffEscalationStep = (label: string) =>
  diffValue(
    label,
    (minutes) => (minutes === 0 ? "immediately" : `after ${pluralize(Number(minutes), "minute")}`),
    "never",
  );

const formatCadence: ValueFormatter = (rotation) => {
  const { every, since, at } = asRecord(rotation);
  const day = formatWeekday(String(since), "UTC");
  return `every ${every === "week" ? day : "day"} at ${formatTime(at)}`;
};

const diffRotation: ChangeFormatter = (change) => {
  const { from, to, owner = "" } = change;
  if (from && to && formatCadence(from) === formatCadence(to)) {
    return [phrase`changed who's on call for ${owner}`];
  }
  return diffValue("Shift frequency", formatCadence, "never")(change);
};

function diffGroups(names: NameIndex): ChangeFormatter {
  const formatMembers: ValueFormatter = (ids) =>
    formatList(asArray(ids).map((id) => names.get(`recipient:${id}`) ?? "someone"));
  const diffGroup = diffFields({
    name: ({ from, to }) => [phrase`renamed the group ${quote(from)} to ${quote(to)}`],
    members: diffValue("Members", formatMembers),
    business_hours_members: diffValue("During business hours, notify", formatMembers, "the person on call"),
    turns: diffRotation,
    pages: diffList("Pages"),
    words: diffList("Keywords", quote),
  });

  return ({ from, to }) => {
    const oldGroups = asArray(from).map(asRecord);
    const newGroups = asArray(to).map(asRecord);
    if (newGroups.length === 0) {
      return [phrase`reset routing to notify everyone`];
    }

    const findGroup = (all: readonly Fields[], { id }: Fields) => all.find((other) => other.id === id);
    const describeNewGroup = ({ name, members, turns, business_hours_members }: Fields) => {
      if (!turns) {
        return phrase`created the group ${quote(name)} with ${formatMembers(members)}`;
      }
      const rotation = phrase`created a rotation for ${formatMembers(members)}, changing shifts ${formatCadence(turns)}`;
      const description = business_hours_members
        ? phrase`${rotation}, with ${formatMembers(business_hours_members)} notified during business hours`
        : rotation;
      return newGroups.length > 1 ? phrase`${description}, in the new group ${quote(name)}` : description;
    };

    return [
      ...newGroups.flatMap((group) => {
        const before = findGroup(oldGroups, group);
        return before
          ? diffGroup({ from: before, to: group, owner: quote(group.name) })
          : [describeNewGroup(group)];
      }),
      ...oldGroups
        .filter((group) => !findGroup(newGroups, group))
        .map(({ name }) => phrase`removed the group ${quote(name)}`),
    ];
  };
}

const describeRouting: ActionFormatter = ({ detail, names }) => {
  const { from, to } = parseChange(detail);
  const sentences = diffFields({
    groups: diffGroups(names),
    urgent: diffFields({
      owner_after_min: diffEscalationStep("Notify the owner"),
      everybody_after_min: diffEscalationStep("Notify everyone"),
      call_after_min: diffEscalationStep("Call"),
    }),
    incoming_calls: ({ from, to }) =>
      (from ?? "ring_first") === (to ?? "ring_first")
        ? []
        : [phrase`set incoming calls to ${to === "take_message" ? "“Only take a message”" : "“Ring first”"}`],
    share: diffFields({
      on: diffToggle("Auto-assignment"),
      most: diffValue("Max chats per person"),
      back_after_min: diffValue("Time to accept (minutes)"),
    }),
  })({ from: asRecord(from).routing ?? DEFAULT_ROUTING, to: asRecord(to).routing ?? DEFAULT_ROUTING });
  return sentences.length > 0 ? sentences : [phrase`saved routing with no changes`];
};

const formatTimestamp: ValueFormatter = (at) =>
  new Date(String(at)).toLocaleString(locale(), { dateStyle: "medium", timeStyle: "short" });
const describePeriod = ({ from, until }: Fields) =>
  phrase`from ${formatTimestamp(from)} until ${formatTimestamp(until)}`;

export const ROUTING_ACTIONS: Readonly<Record<string, ActionFormatter>> = {
  "routing.update": describeRouting,
  "absence.add": ({ detail }) => {
    const away = phrase`added time off for ${formatValue(detail.name)} ${describePeriod(detail)}`;
    return [detail.instead ? phrase`${away}, covered by ${formatValue(detail.instead)}` : away];
  },
  "absence.remove": ({ detail }) => [
    phrase`removed time off for ${formatValue(detail.name)} ${describePeriod(detail)}`,
  ],
};
