/** Summarizes the notification types a recipient gets. */
import { KINDS, TYPES } from "../kinds.ts";
import type { NoticeType } from "../types.ts";

/** `null` means all types. */
export function wishes(types: readonly NoticeType[] | null | undefined): string {
  if (!types || types.length === TYPES.length) return "All types";
  if (types.length === 0) return "Tests only";
  return TYPES.filter((type) => types.includes(type))
    .map((type) => KINDS[type].short)
    .join(", ");
}
