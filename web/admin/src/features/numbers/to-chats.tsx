/** A number that opens the chats that it counts. */
import { Link } from "@tanstack/react-router";
import { createContext, type ReactNode, use } from "react";
import type { ChatsSearch } from "./search.ts";
import type { Narrowing } from "./types.ts";

/** The days that the server has counted: after midnight, "the last 7" would be others. */
export const Period = createContext<ChatsSearch>({});

interface Props {
  /** Where it is 0, there is nothing to open. */
  count: number;
  which?: Narrowing;
  className?: string | undefined;
  /** Where the figure stands alone. */
  label?: string;
  children: ReactNode;
}

export function ToChats({ count, which, className, label, children }: Props) {
  const period = use(Period);
  if (count === 0) return <span className={className}>{children}</span>;
  return (
    <Link
      to="/reports/chats"
      search={{ ...period, ...which }}
      className={className}
      aria-label={label}
      title={label}
    >
      {children}
    </Link>
  );
}
