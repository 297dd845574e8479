/** On phones, collapses the less important part of a long page. Larger screens show it all. */
import { useLocation } from "@tanstack/react-router";
import { type ReactNode, useEffect, useState } from "react";
import { Disclosure } from "../ui/disclosure.tsx";
import { useIsPhone } from "./breakpoints.ts";

interface Props {
  title: string;
  /** The sections inside that a URL can link to. */
  anchors?: readonly string[];
  forceOpen?: boolean;
  children: ReactNode;
}

/** So that going back returns to the same place. */
const openTitles = new Set<string>();

export function MoreOnPhones({ title, anchors = [], forceOpen = false, children }: Props) {
  // Decided once, because switching when the phone rotates would reset the fields.
  const [isPhone] = useState(useIsPhone());
  const linked = useLocation({ select: ({ hash }) => anchors.find((anchor) => anchor === hash) });

  useEffect(() => {
    if (linked) {
      document.getElementById(linked)?.scrollIntoView();
    }
  }, [linked]);

  if (!isPhone) {
    return children;
  }
  return (
    <Disclosure
      title={title}
      defaultOpen={openTitles.has(title) || linked !== undefined}
      forceOpen={forceOpen}
      onToggle={(open) => (open ? openTitles.add(title) : openTitles.delete(title))}
    >
      <div>{children}</div>
    </Disclosure>
  );
}
