import { createContext, type ReactNode } from "react";

/** A prompt that can open on top of any dialog. */
export const NestedDialogContext = createContext<ReactNode>(null);
