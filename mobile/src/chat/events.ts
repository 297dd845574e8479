/** A chat's internal notes and changes, such as calls and assignments. */
import { type Api, unwrap } from "@deskbell/core/api/client.ts";
import type { Message } from "@deskbell/core/api/types.ts";
import { describeChange } from "@deskbell/core/conversations/describe-change.ts";
import { type QueryClient, queryOptions } from "@tanstack/react-query";

export interface ChatEvent {
  id: string;
  created_at: string;
  text: string;
  /** Set for a note. */
  noteBy?: string;
}

export const eventsQuery = (api: Api, queries: QueryClient, id: string) =>
  queryOptions({
    queryKey: ["timeline", id],
    async queryFn(): Promise<ChatEvent[]> {
      const [{ entries }, { users }] = await Promise.all([
        unwrap(api.GET("/api/v1/conversations/{id}/timeline", { params: { path: { id } } })),
        queries.fetchQuery({
          queryKey: ["users"],
          queryFn: () => unwrap(api.GET("/api/v1/users")),
          staleTime: 60_000,
        }),
      ]);
      const names = new Map(users.map(({ email, name }) => [email, name]));
      return entries.flatMap((entry, index) => {
        const event = { id: `${entry.at} ${index}`, created_at: entry.at };
        if (entry.type === "note") {
          return { ...event, id: entry.note.id, text: entry.note.body, noteBy: entry.note.author.name };
        }
        if (entry.type !== "change") {
          return [];
        }
        return { ...event, text: describeChange(entry.action, entry.actor, entry.detail, names) };
      });
    },
  });

/** Places each event by its time, without reordering the messages. */
export function withEvents(
  messages: readonly Message[],
  events: readonly ChatEvent[],
): (Message | ChatEvent)[] {
  const rows: (Message | ChatEvent)[] = [...messages];
  for (const event of events) {
    const next = rows.findIndex((row) => Date.parse(row.created_at) > Date.parse(event.created_at));
    rows.splice(next < 0 ? rows.length : next, 0, event);
  }
  return rows;
}
