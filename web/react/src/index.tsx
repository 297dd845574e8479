"use client";
/** Deskbell chat for React and Next.js. Renders nothing: it loads the widget once and forwards its props. */
import { useEffect } from "react";

export interface DeskbellChatProps {
  /** The loader URL, such as `https://chat.example/widget.js`. */
  src: string;
  /** The button's corner. Defaults to "end", which follows the text direction. */
  position?: "left" | "right" | "end";
  /** The accent color, as #rgb or #rrggbb. */
  colour?: string;
  /** The button's distance from the side and bottom edges, in pixels. */
  offsetX?: number | string;
  offsetY?: number | string;
  theme?: "light" | "dark" | "auto";
  /** A language tag. Defaults to the page's language. */
  locale?: string;
  /** Where to send visitors when chat is unavailable. */
  fallbackUrl?: string;
  /** Use "none" if the page has its own chat button. */
  button?: "none" | "auto";
  /** Short text beside the button. An empty string hides it. */
  label?: string;
  /** The visitor's details, if known. */
  name?: string;
  email?: string;
  phone?: string;
  /** A JWT signed by your server to verify the visitor's identity. */
  token?: string;
  /** Set when no one is logged in. Clears any chat started by a logged-in visitor. */
  loggedOut?: boolean;
  /** The nonce of the page's Content Security Policy. */
  nonce?: string;
  onOpened?: () => void;
  onClosed?: () => void;
  /** Called when a conversation's first message is stored. */
  onStarted?: () => void;
  /** Called once for each new reply. */
  onAnswered?: () => void;
  /** Called when the unread count changes. */
  onUnread?: (count: number) => void;
}

const EVENTS = ["Opened", "Closed", "Started", "Answered", "Unread"] as const;
type Handlers = Pick<DeskbellChatProps, `on${(typeof EVENTS)[number]}`>;

type Person = Record<"name" | "email" | "phone" | "token", string | undefined>;
type Appearance = Omit<DeskbellChatProps, "src" | "nonce" | "loggedOut" | keyof Person | keyof Handlers>;
type Call =
  | ["hide" | "show" | "reset"]
  | ["update", Appearance]
  | ["identify", Person]
  | ["on", string, (count: number) => void];

interface HostWindow {
  /** An element with the ID "deskbell" is also exposed under this name. */
  deskbell?: { push(call: Call): unknown } | Element;
  trustedTypes?: { createPolicy(name: string, rules: { createScriptURL(url: string): string }): Policy };
}

interface Policy {
  createScriptURL(url: string): string;
}

/** Needed to set the script URL on pages that enforce Trusted Types. */
let policy: Policy | undefined;
let script: HTMLScriptElement | undefined;
let hideTimer: ReturnType<typeof setTimeout> | undefined;
/** Outlives the component, since a different layout may render the chat after logout. */
let wasIdentified = false;
/** The call queue can't remove listeners, so each event gets a permanent one that calls the latest handler. */
const subscribed = new Set<string>();
let handlers: Handlers = {};

export function DeskbellChat({
  src,
  nonce,
  loggedOut,
  name,
  email,
  phone,
  token,
  ...appearance
}: DeskbellChatProps): null {
  useEffect(() => {
    clearTimeout(hideTimer);
    loadScript(src, nonce);
    call(["show"]);
    return () => {
      // Defer hiding, since strict mode and navigation unmount and immediately remount.
      hideTimer = setTimeout(() => call(["hide"]));
    };
  }, [src, nonce]);

  useEffect(() => {
    listen(appearance);
    return () => listen({});
  });

  // `JSON.stringify` omits the handlers.
  const appearanceJson = JSON.stringify(appearance);
  useEffect(() => call(["update", JSON.parse(appearanceJson)]), [appearanceJson]);
  useEffect(() => {
    const isIdentified = Boolean(name || email || phone || token);
    if (isIdentified) {
      call(["identify", { name, email, phone, token }]);
    }
    // Missing details alone don't mean a logout: the page may still be loading the user.
    else if (wasIdentified || (loggedOut && hasStoredVisitor())) {
      call(["reset"]);
    }
    wasIdentified = isIdentified;
  }, [name, email, phone, token, loggedOut]);
  return null;
}

function listen(latest: Handlers): void {
  handlers = latest;
  for (const event of EVENTS) {
    if (!latest[`on${event}`] || subscribed.has(event)) {
      continue;
    }
    subscribed.add(event);
    call(["on", event.toLowerCase(), (count) => handlers[`on${event}`]?.(count)]);
  }
}

function hasStoredVisitor(): boolean {
  try {
    // The widget's `VISITOR_KEY`.
    return (localStorage.getItem("deskbell:visitor") ?? "{}") !== "{}";
  } catch {
    return false;
  }
}

/** Calls the widget, or queues the call until it loads. */
function call(command: Call): void {
  const page = window as HostWindow;
  if (page.deskbell && "push" in page.deskbell) {
    page.deskbell.push(command);
  } else {
    page.deskbell = [command];
  }
}

function loadScript(src: string, nonce: string | undefined): void {
  if (script) {
    return;
  }

  const element = document.createElement("script");
  element.async = true;
  if (nonce) {
    element.nonce = nonce;
  }

  try {
    policy ??= (window as HostWindow).trustedTypes?.createPolicy("deskbell", {
      createScriptURL: (url) => url,
    });
  } catch {
    // The page doesn't allow this policy name, but may accept a plain URL.
  }

  try {
    element.src = policy ? policy.createScriptURL(src) : src;
  } catch {
    // Throwing from an effect would crash the host app.
    console.error(
      'Deskbell failed to load: add "deskbell" to `trusted-types` in the Content Security Policy.',
    );
    return;
  }

  element.onerror = () => {
    // The next mount tries again.
    element.remove();
    script = undefined;
  };
  script = element;
  document.head.append(element);
}
