/** Formats phone numbers for the business's country. */
import { useQuery } from "@tanstack/react-query";
import { settingsQuery } from "./queries.ts";
import { formatNationalPhone } from "./strings.ts";

export function usePhoneFormatter(): (phone: string) => string {
  const country = useQuery(settingsQuery).data?.country;
  return (phone) => formatNationalPhone(phone, country);
}
