/** Notes on how rotations and groups affect recipients. */
import { Link } from "@tanstack/react-router";
import type { Group } from "../../routing/types.ts";

export function NotifiedFirstNote({ groups }: { groups: readonly Group[] }) {
  const [first, second] = groups;
  if (!first) {
    return null;
  }

  const hasOffice = (first.business_hours_members ?? []).length > 0;
  const onDuty = hasOffice ? "your office staff or the person on call is" : "the person on call is";
  const whoInOnlyGroup = first.turns ? onDuty : "the people you selected are";
  const who = second ? "the chat's group is" : whoInOnlyGroup;

  return (
    <>
      {" "}
      For new chats, {who} notified first. <Link to="/notifications/routing">View routing</Link>
    </>
  );
}
