/** What would happen to a text to the number being typed. */
import { queryOptions, useQuery } from "@tanstack/react-query";
import { api, unwrap } from "../../../api/client.ts";
import { useDebounced } from "../../notifications/use-debounced.ts";

const DEBOUNCE_MS = 300;

export const textPreviewQuery = (phone: string) =>
  queryOptions({
    queryKey: ["text-preview", phone],
    queryFn: ({ signal }) =>
      unwrap(api.GET("/api/v1/conversations/text-preview", { params: { query: { phone } }, signal })),
    gcTime: 0,
  });

/** `undefined` until the server has checked the current input. */
export function useTextPreview(input: string) {
  const phone = useDebounced(input.trim(), DEBOUNCE_MS);
  const { data } = useQuery({ ...textPreviewQuery(phone), enabled: phone !== "" });
  return phone === input.trim() ? data : undefined;
}
