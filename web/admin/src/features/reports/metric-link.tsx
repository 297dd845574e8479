/** Links a metric to the chats it counts. */
import { Link } from "@tanstack/react-router";
import { createContext, type ReactNode, use } from "react";
import type { ChatsSearch } from "./search-params.ts";
import type { MetricFilter } from "./types.ts";

/** The report's exact dates, since "last 7 days" shifts at midnight. */
export const PeriodContext = createContext<ChatsSearch>({});

interface Props {
  /** Renders plain text when 0. */
  count: number;
  filter?: MetricFilter;
  className?: string | undefined;
  /** Accessible name for a link that shows only a number. */
  label?: string;
  children: ReactNode;
}

export function MetricLink({ count, filter, className, label, children }: Props) {
  const period = use(PeriodContext);
  if (count === 0) return <span className={className}>{children}</span>;
  return (
    <Link
      to="/reports/chats"
      search={{ ...period, ...filter }}
      className={className}
      aria-label={label}
      title={label}
    >
      {children}
    </Link>
  );
}
