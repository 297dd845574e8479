/** Sets the URL that Deskbell pings while it's working. */

import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { toast } from "../../ui/toast.tsx";
import styles from "./page.module.css";
import { healthQuery, heartbeatQuery } from "./queries.ts";

export function HeartbeatForm({ savedUrl }: { savedUrl: string }) {
  const [url, setUrl] = useState(savedUrl);

  const save = useMutation({
    mutationFn: () => unwrap(api.PUT("/api/v1/heartbeat", { body: { url: url.trim() || null } })),
    onSuccess: (saved) => {
      queryClient.setQueryData(heartbeatQuery.queryKey, saved);
      toast({ title: saved.url ? "Saved. The test ping worked." : "Heartbeat URL removed." });
      return queryClient.invalidateQueries(healthQuery);
    },
  });

  const isEmpty = url.trim() === "";
  const errors = { url: isEmpty && !savedUrl ? "Enter your monitor's ping URL." : undefined };
  const { form, field, formError } = useForm(errors, save.error, () => save.mutate());

  return (
    <form className={styles.heartbeat} {...form}>
      <TextField
        label="Heartbeat URL"
        type="url"
        autoComplete="off"
        hint="From a service such as Healthchecks or Uptime Kuma. Deskbell pings it every minute while chats and notifications work. Clear it to stop."
        {...field("url", url, setUrl)}
      />
      {formError && <Notice kind="bad">{formError}</Notice>}
      <div>
        <Button type="submit" busy={save.isPending}>
          {isEmpty && savedUrl ? "Remove URL" : "Test and save"}
        </Button>
      </div>
    </form>
  );
}
