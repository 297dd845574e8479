/** What would happen to a text to the number being typed. */
import { useQuery } from "@tanstack/react-query";
import { api, unwrap } from "../../../api/client.ts";
import { useDebounced } from "../../notifications/use-debounced.ts";

const DEBOUNCE_MS = 300;

/** `undefined` until the server has checked the current input. */
export function useTextPreview(input: string) {
  const phone = useDebounced(input.trim(), DEBOUNCE_MS);
  const { data } = useQuery({
    queryKey: ["text-preview", phone],
    queryFn: ({ signal }) =>
      unwrap(api.GET("/api/v1/conversations/text-preview", { params: { query: { phone } }, signal })),
    enabled: phone !== "",
    gcTime: 0,
  });
  return phone === input.trim() ? data : undefined;
}
