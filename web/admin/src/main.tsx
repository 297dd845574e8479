// First, so that component styles override these.
import "../../tokens/tokens.css";
import "./ui/base.css";
import { CSPProvider } from "@base-ui/react/csp-provider";
import { Problem } from "@deskbell/core/api/problem.ts";
import { QueryClientProvider } from "@tanstack/react-query";
import { RouterProvider } from "@tanstack/react-router";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { dropInvalidLanguages } from "./app/browser-language-patch.ts";
import { patchDomForTranslation } from "./app/browser-translation-patch.ts";
import { ignoreSecondClicks } from "./app/double-clicks.ts";
import { ignoreKeysDuringComposition } from "./app/ime-composition.ts";
import { captureInstallPrompt } from "./app/install-prompt.ts";
import { watchNetwork } from "./app/offline-status.ts";
import { queryClient } from "./app/query-client.ts";
import { router } from "./app/router.tsx";
import { watchSessionExpiry } from "./app/session-expiry.ts";
import { watchTheme } from "./app/theme.ts";
import { watchForUpdates } from "./app/update-prompt.ts";
import { ChunkLoadError } from "./ui/lazy-import.tsx";
import { ToastProvider } from "./ui/toast.tsx";

dropInvalidLanguages();
patchDomForTranslation();
ignoreKeysDuringComposition();
ignoreSecondClicks();
watchTheme();
captureInstallPrompt();
watchNetwork();
watchSessionExpiry(router, queryClient);
if (import.meta.env.PROD) {
  watchForUpdates();
}

const root = document.getElementById("root");
if (!root) {
  throw new Error("index.html is missing the #root element");
}

/** API and chunk load errors are shown on the page and aren't bugs, so don't log them. */
const onCaughtError = (error: unknown) => {
  if (!Problem.is(error) && !(error instanceof ChunkLoadError)) {
    console.error(error);
  }
};

createRoot(root, { onCaughtError }).render(
  <StrictMode>
    <CSPProvider disableStyleElements>
      <QueryClientProvider client={queryClient}>
        <ToastProvider>
          <RouterProvider router={router} />
        </ToastProvider>
      </QueryClientProvider>
    </CSPProvider>
  </StrictMode>,
);
