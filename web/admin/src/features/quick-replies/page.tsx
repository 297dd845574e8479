/** The tab for managing quick replies. */

import type { QuickReply } from "@deskbell/core/api/types.ts";
import { useSuspenseQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useMe } from "../../app/session.ts";
import { quickRepliesQuery } from "../../conversations/queries.ts";
import { Button, buttonClass, IconButton } from "../../ui/button.tsx";
import { EmptyState } from "../../ui/empty-state.tsx";
import { Icon } from "../../ui/icon.tsx";
import { MenuButton } from "../../ui/menu-button.tsx";
import { Section } from "../../ui/section.tsx";
import { Sortable } from "../../ui/sortable.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import { scrollRowIntoView } from "../notifications/scroll-into-view.ts";
import { ReplyDialog } from "./dialog.tsx";
import { moveReply, REPLIES_MAX, type RepliesUpdate, removeReply, restoreReply } from "./list-edits.ts";
import { useUpdateQuickReplies } from "./mutations.ts";
import styles from "./page.module.css";

/** Generous, because users on a job may not notice a mistake right away. */
const UNDO_MS = 20_000;

export function QuickRepliesTab() {
  const { data: stored } = useSuspenseQuery(quickRepliesQuery);
  const { replies } = stored;
  const readOnly = useMe().role !== "admin";
  const change = useUpdateQuickReplies();
  // Separate from `open` so the dialog keeps its content while closing.
  const [editing, setEditing] = useState<QuickReply | null>(null);
  const [open, setOpen] = useState(false);
  const [addedId, setAddedId] = useState<string>();
  const edit = (reply: QuickReply | null) => {
    setEditing(reply);
    setOpen(true);
  };

  const applyChange = (update: RepliesUpdate, done?: () => void) =>
    void change(update).then(done, (error) => toastError("Couldn't update quick replies", error));
  const remove = (reply: QuickReply, at: number) =>
    applyChange(removeReply(reply.id), () =>
      toast({
        title: `“${reply.title}” removed`,
        timeoutMs: UNDO_MS,
        action: { label: "Undo", run: () => applyChange(restoreReply(reply, at)) },
      }),
    );

  const addButton = (
    <Button variant="primary" icon="plus" onClick={() => edit(null)} disabled={replies.length >= REPLIES_MAX}>
      Add quick reply
    </Button>
  );

  return (
    <Section
      title="Quick replies"
      text="Type / in a chat to insert a quick reply. You can edit it before sending."
      actions={
        readOnly ? (
          <small>Only administrators can edit quick replies.</small>
        ) : (
          replies.length > 0 && addButton
        )
      }
    >
      {replies.length >= REPLIES_MAX && (
        <p className={styles.full}>
          You've reached the limit of {REPLIES_MAX} quick replies. Remove one to add another.
        </p>
      )}
      {replies.length === 0 ? (
        <EmptyState title="No quick replies">
          <p>Reply faster by saving messages you send often, like “On my way” or “What's your address?”</p>
          {!readOnly && addButton}
        </EmptyState>
      ) : (
        <div id="replies" className={styles.list}>
          <Sortable
            label="Quick replies"
            items={replies}
            keyOf={({ id }) => id}
            nameOf={({ title }) => title}
            onMove={readOnly ? undefined : (id, to) => applyChange(moveReply(id, to))}
          >
            {(reply, index) => (
              <div ref={reply.id === addedId ? scrollRowIntoView : undefined} className={styles.reply}>
                <div className={styles.text}>
                  <h3 className={styles.title}>
                    <bdi>{reply.title}</bdi>
                  </h3>
                  <p className={styles.body}>
                    <bdi>{reply.body}</bdi>
                  </p>
                </div>
                {!readOnly && (
                  <div className={`${styles.buttons} flush`}>
                    <IconButton icon="edit" label={`Edit ${reply.title}`} onClick={() => edit(reply)} />
                    <MenuButton
                      className={buttonClass("icon")}
                      label={`More actions for ${reply.title}`}
                      align="end"
                      entries={[
                        [
                          {
                            icon: "up",
                            label: "Move up",
                            disabled: index === 0,
                            run: () => applyChange(moveReply(reply.id, index - 1)),
                          },
                          {
                            icon: "down",
                            label: "Move down",
                            disabled: index === replies.length - 1,
                            run: () => applyChange(moveReply(reply.id, index + 1)),
                          },
                        ],
                        [{ icon: "trash", label: "Remove", run: () => remove(reply, index) }],
                      ]}
                    >
                      <Icon name="more" />
                    </MenuButton>
                  </div>
                )}
              </div>
            )}
          </Sortable>
        </div>
      )}
      <ReplyDialog
        open={open}
        reply={editing}
        onClose={() => setOpen(false)}
        onAdded={setAddedId}
        stored={stored}
      />
    </Section>
  );
}
