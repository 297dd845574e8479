/** Client entry point for the React test shop. */
import { createElement } from "react";
import { hydrateRoot } from "react-dom/client";
import { Shop } from "./test-site.ts";

const chat = document.documentElement.dataset.chat ?? "";
hydrateRoot(document, createElement(Shop, { path: location.pathname, chat }));
