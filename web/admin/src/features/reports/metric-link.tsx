/** Links a metric to the chats it counts. */
import { Link } from "@tanstack/react-router";
import { createContext, type ReactNode, use } from "react";
import { Section } from "../../ui/section.tsx";
import type { ChatsSearch } from "./search-params.ts";
import type { MetricFilter } from "./types.ts";

/** Includes the report's exact dates, since "last 7 days" shifts at midnight. */
export const ChatsSearchContext = createContext<ChatsSearch>({});

/** A section that the back link of its metrics' chat lists returns to. */
export function ReportSection(props: Parameters<typeof Section>[0] & { anchor: string }) {
  return (
    <ChatsSearchContext value={{ ...use(ChatsSearchContext), section: props.anchor }}>
      <Section {...props} />
    </ChatsSearchContext>
  );
}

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
  const search = use(ChatsSearchContext);
  if (count === 0) {
    return <span className={className}>{children}</span>;
  }
  return (
    <Link
      to="/reports/chats"
      search={{ ...search, ...filter }}
      className={className}
      aria-label={label}
      title={label}
    >
      {children}
    </Link>
  );
}
