/** Placeholder for the chat pane. Not shown on phones. */
import { singleKeys } from "../../app/single-keys.ts";
import { Empty } from "../../ui/empty.tsx";

export function NoChat() {
  return (
    <div className="centred">
      <Empty title="No chat selected">
        {singleKeys() ? (
          <p>
            Select a chat, or press <kbd>j</kbd> to open the first one. Press <kbd>?</kbd> for all shortcuts.
          </p>
        ) : (
          <p>Select a chat from the list.</p>
        )}
      </Empty>
    </div>
  );
}
