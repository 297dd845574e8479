/** Placeholder for the chat pane. Not shown on phones. */
import { areShortcutsEnabled } from "../../app/shortcut-preference.ts";
import { EmptyState } from "../../ui/empty-state.tsx";

export function NoChatSelected() {
  return (
    <div className="centered">
      <EmptyState title="No chat selected">
        {areShortcutsEnabled() ? (
          <p>
            Select a chat, or press <kbd>j</kbd> to open the first one. Press <kbd>?</kbd> for all shortcuts.
          </p>
        ) : (
          <p>Select a chat from the list.</p>
        )}
      </EmptyState>
    </div>
  );
}
