/** Puts a review request in the reply box. A person sends it. */
import { useMutation } from "@tanstack/react-query";
import { api, unwrap } from "../../../api/client.ts";
import { toastError } from "../../../ui/toast.tsx";
import { useDraft } from "../drafts.ts";

export function useReviewRequest(id: string, showReplyBox: () => void): () => void {
  const { draft, write } = useDraft(id, "reply");

  const { mutate } = useMutation({
    mutationFn: async () => {
      const path = { id };
      const { body } = await unwrap(
        api.GET("/api/v1/conversations/{id}/review-request", { params: { path } }),
      );
      if (!body) {
        throw new Error("The review link was removed. Add one in Settings > Chat widget.");
      }
      return body;
    },
    onSuccess: (request) => {
      if (!draft.text.includes(request)) {
        write(`${draft.text.trimEnd()} ${request}`.trimStart());
      }
      showReplyBox();
    },
    onError: (error) => toastError("Couldn't write the review request", error),
  });
  return () => mutate();
}
