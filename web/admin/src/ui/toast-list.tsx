/** Renders toasts. Lazy-loaded by `ToastProvider`. */
import { Toast as Base } from "@base-ui/react/toast";
import { useEffect } from "react";
import { Icon } from "./icon.tsx";
import styles from "./toast.module.css";
import { registerRenderer, type ToastAction, type ToastEntry } from "./toast.tsx";

const MAX_VISIBLE = 3;
const manager = Base.createToastManager();

function show({ id, title, text, action, choices = [], bad, timeoutMs }: ToastEntry): void {
  manager.add({
    id,
    title,
    description: text,
    data: { choices },
    timeout: timeoutMs,
    priority: bad ? "high" : "low",
    type: bad ? "bad" : "good",
    ...(action && {
      actionProps: {
        children: action.label,
        onClick: () => {
          manager.close(id);
          action.run();
        },
      },
    }),
  });
}

export default function ToastList() {
  useEffect(() => registerRenderer({ show, close: (id) => manager.close(id) }), []);
  return (
    <Base.Provider toastManager={manager} limit={MAX_VISIBLE}>
      <Base.Portal>
        <Base.Viewport className={styles.viewport}>
          <List />
        </Base.Viewport>
      </Base.Portal>
    </Base.Provider>
  );
}

function List() {
  const { toasts } = Base.useToastManager<{ choices: readonly ToastAction[] }>();
  return toasts.map((toast) => (
    <Base.Root key={toast.id} toast={toast} className={styles.toast}>
      <Base.Content className={styles.content}>
        <div className={styles.textBlock}>
          <Base.Title render={<p />} />
          <Base.Description className={styles.text} />
        </div>
        <Base.Action className={styles.button} />
        {/* Base UI hides this from screen readers until it's focused, which mobile screen readers can't do. */}
        <Base.Close className={styles.button} aria-label="Dismiss" aria-hidden={false}>
          <Icon name="close" size={16} />
        </Base.Close>
      </Base.Content>
      <div className={styles.choices}>
        {toast.data?.choices.map(({ label, run }) => (
          <button
            key={label}
            type="button"
            className={styles.button}
            onClick={() => {
              manager.close(toast.id);
              run();
            }}
          >
            {label}
          </button>
        ))}
      </div>
    </Base.Root>
  ));
}
