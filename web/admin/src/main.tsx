import { CSPProvider } from "@base-ui/react/csp-provider";
import { QueryClientProvider } from "@tanstack/react-query";
import { RouterProvider } from "@tanstack/react-router";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { Problem } from "./api/problem.ts";
import { leaveKeysToInputMethods } from "./app/composing.ts";
import { watchExpiry } from "./app/expiry.ts";
import { keepInstallOffer } from "./app/install.ts";
import { watchNetwork } from "./app/network.ts";
import { queries } from "./app/queries.ts";
import { router } from "./app/router.tsx";
import { followTheme } from "./app/theme.ts";
import { surviveTranslation } from "./app/translation.ts";
import { followUpdates } from "./app/updates.ts";
import { MissingPart } from "./ui/part.tsx";
import { Toasts } from "./ui/toast.tsx";
import "../../tokens/tokens.css";
import "./ui/base.css";

surviveTranslation();
leaveKeysToInputMethods();
followTheme();
keepInstallOffer();
watchNetwork();
watchExpiry(router, queries);
if (import.meta.env.PROD) followUpdates();

const root = document.getElementById("root");
if (!root) throw new Error("index.html is missing the #root element");

/** API and chunk load errors are shown on the page and aren't bugs, so don't log them. */
const onCaughtError = (error: unknown) => {
  if (!Problem.is(error) && !(error instanceof MissingPart)) console.error(error);
};

createRoot(root, { onCaughtError }).render(
  <StrictMode>
    <CSPProvider disableStyleElements>
      <QueryClientProvider client={queries}>
        <Toasts>
          <RouterProvider router={router} />
        </Toasts>
      </QueryClientProvider>
    </CSPProvider>
  </StrictMode>,
);
