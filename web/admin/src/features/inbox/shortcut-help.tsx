/** Keyboard shortcuts dialog. */
import { Link } from "@tanstack/react-router";
import { Dialog } from "../../ui/dialog.tsx";
import styles from "./shortcut-help.module.css";

const SHORTCUTS = [
  { keys: ["j", "k"], text: "Go to the next or previous chat" },
  { keys: ["Ctrl", "K"], text: "Find a chat, teammate, or setting" },
  { keys: ["/"], text: "Search, or open quick replies from the reply box" },
  { keys: ["r"], text: "Write a reply" },
  { keys: ["n"], text: "Write an internal note" },
  { keys: ["1", "9"], text: "Insert one of the first nine quick replies" },
  { keys: ["t"], text: "Claim the chat" },
  { keys: ["a"], text: "Assign the chat" },
  { keys: ["e"], text: "Close or reopen the chat" },
  { keys: ["Enter"], text: "Send" },
  { keys: ["Shift", "Enter"], text: "Start a new line" },
  { keys: ["Esc"], text: "Leave the reply box to use shortcuts" },
  {
    keys: ["g", "c"],
    text: "Go to Live Chat (c), Mobile Notifications (n), Business (h), Chat widget (w), Replies (q), or Team (t)",
  },
  { keys: ["?"], text: "Show keyboard shortcuts" },
] as const;

export function ShortcutHelp({ onClose }: { onClose: () => void }) {
  return (
    <Dialog open onClose={onClose} title="Keyboard shortcuts">
      <dl className={styles.help}>
        {SHORTCUTS.map(({ keys, text }) => (
          <div key={text}>
            <dt>
              {keys.map((key) => (
                <kbd key={key}>{key}</kbd>
              ))}
            </dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
      <p>
        You can turn off single-key shortcuts in <Link to="/profile">your profile</Link>.
      </p>
    </Dialog>
  );
}
