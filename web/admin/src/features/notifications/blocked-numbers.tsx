/** Manages blocked numbers. Changes apply immediately, and agents can make them too. */

import { formatPhone } from "@deskbell/core/phone.ts";
import { queryOptions, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { Button } from "../../ui/button.tsx";
import { clearError } from "../../ui/clear-error.ts";
import { TextField } from "../../ui/field.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { toastError } from "../../ui/toast.tsx";
import { onEnter } from "./on-enter.ts";
import styles from "./settings/form.module.css";

const blockedQuery = queryOptions({
  queryKey: ["blocked-numbers"],
  queryFn: ({ signal }) => unwrap(api.GET("/api/v1/blocked-numbers", { signal })),
  // Blocking from a chat also changes this list.
  staleTime: 0,
});

export function BlockedNumbers() {
  const queries = useQueryClient();
  const { data, error } = useQuery(blockedQuery);
  const [input, setInput] = useState("");

  const block = useMutation({
    mutationFn: async (number: string) => {
      if (!/\p{Nd}/u.test(number)) {
        throw new Error("Enter a phone number.");
      }
      await api.PUT("/api/v1/blocked-numbers/{number}", { params: { path: { number } } });
    },
    onSuccess: () => {
      setInput("");
      return queries.invalidateQueries(blockedQuery);
    },
  });

  const unblock = useMutation({
    mutationFn: (number: string) =>
      api.DELETE("/api/v1/blocked-numbers/{number}", { params: { path: { number } } }),
    onSuccess: () => queries.invalidateQueries(blockedQuery),
    onError: (problem) => toastError("Couldn't unblock the number", problem),
  });

  const submit = () => block.mutate(input.trim());
  return (
    <Section
      title="Blocked numbers"
      anchor="blocked"
      text="Blocked numbers don't trigger notifications or receive texts."
    >
      {error && <Notice kind="bad">{error.message}</Notice>}
      <div className={styles.block}>
        <TextField
          label="Number to block"
          type="tel"
          autoComplete="off"
          value={input}
          onKeyDown={onEnter(submit)}
          error={block.error?.message}
          onChange={({ target }) => {
            setInput(target.value);
            clearError(block);
          }}
        />
        <Button busy={block.isPending} onClick={submit}>
          Block
        </Button>
      </div>
      {data && data.numbers.length > 0 && (
        <ul className="lines">
          {data.numbers.map(({ phone }) => (
            <li key={phone} className="flush">
              <span className={styles.number} dir="ltr">
                {formatPhone(phone)}
              </span>
              <Button
                variant="quiet"
                aria-label={`Unblock ${formatPhone(phone)}`}
                busy={unblock.isPending && unblock.variables === phone}
                onClick={() => unblock.mutate(phone)}
              >
                Unblock
              </Button>
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}
