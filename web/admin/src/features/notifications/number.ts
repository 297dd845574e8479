/** Formats phone numbers for the business's country. */
import { useQuery } from "@tanstack/react-query";
import { settingsQuery } from "./data.ts";
import { written } from "./words.ts";

export function useWritten(): (phone: string) => string {
  const country = useQuery(settingsQuery).data?.country;
  return (phone) => written(phone, country);
}
