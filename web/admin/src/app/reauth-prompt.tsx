/** Lazy-loads and shows the reauthentication dialog when a request needs it. */
import { lazy } from "react";
import { useReauthRequest } from "../api/reauth.ts";
import { LazyBoundary, lazyImport } from "../ui/lazy-import.tsx";

const ReauthDialog = lazy(
  lazyImport(async () => ({ default: (await import("./reauth-dialog.tsx")).ReauthDialog })),
);

export function ReauthPrompt() {
  const request = useReauthRequest();
  return (
    request && (
      <LazyBoundary onLoadError={() => request.settle(false)}>
        <ReauthDialog request={request} />
      </LazyBoundary>
    )
  );
}
