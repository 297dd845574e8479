/** Opens the New text dialog, which loads on first use. */
import { lazy, useState } from "react";
import { LazyBoundary, lazyImport } from "../../../ui/lazy-import.tsx";
import { toastChunkLoadError } from "../../../ui/toast.tsx";
import { OnlineOnlyButton } from "../chat/online-only-button.tsx";

const NewTextDialog = lazy(lazyImport(() => import("./dialog.tsx")));

export function NewTextButton() {
  const [isOpen, setOpen] = useState(false);
  const onLoadError = () => {
    setOpen(false);
    toastChunkLoadError();
  };

  return (
    <>
      <OnlineOnlyButton small onClick={() => setOpen(true)}>
        New text
      </OnlineOnlyButton>
      {isOpen && (
        <LazyBoundary onLoadError={onLoadError}>
          <NewTextDialog onClose={() => setOpen(false)} />
        </LazyBoundary>
      )}
    </>
  );
}
