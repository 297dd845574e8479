/** Links a metric to the chats it counts. */
import { Link } from "@tanstack/react-router";
import { createContext, type ReactNode, use } from "react";
import type { ChatsSearch } from "./search.ts";
import type { Narrowing } from "./types.ts";

/** The report's exact dates, since "last 7 days" shifts at midnight. */
export const Period = createContext<ChatsSearch>({});

interface Props {
  /** Renders plain text when 0. */
  count: number;
  which?: Narrowing;
  className?: string | undefined;
  /** Accessible name for a link that shows only a number. */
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
