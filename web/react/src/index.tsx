"use client";
/** Deskbell's chat for React and Next.js. Draws nothing itself: it loads the widget once and tells it what to be. */
import { useEffect } from "react";

export interface DeskbellChatProps {
  /** The address of the loader, for example `https://chat.example/widget.js`. */
  src: string;
  /** The corner; the end of the line by default. */
  position?: "left" | "right" | "end";
  /** The accent, as #rgb or #rrggbb. */
  colour?: string;
  /** How far the button is from the edge beside it, and from the one below, in pixels. */
  offsetX?: number | string;
  offsetY?: number | string;
  theme?: "light" | "dark" | "auto";
  /** A language tag; the page's language by default. */
  locale?: string;
  /** Where a visitor is sent when the chat is out of order. */
  fallbackUrl?: string;
  /** "none" for a page with a launcher of its own. */
  button?: "none" | "auto";
  /** A few words beside the button; empty for none. */
  label?: string;
  /** Who the visitor is, as far as the page knows. */
  name?: string;
  email?: string;
  phone?: string;
  /** A JWT by which your server vouches for the visitor. */
  token?: string;
  /** The page knows that nobody is logged in: a chat that somebody began while they were is forgotten. */
  loggedOut?: boolean;
  /** The nonce of the page's Content Security Policy. */
  nonce?: string;
  onOpened?: () => void;
  onClosed?: () => void;
  /** The first message of a conversation is stored. */
  onStarted?: () => void;
  /** Once for each new answer. */
  onAnswered?: () => void;
  /** The number of unread answers has changed. */
  onUnread?: (count: number) => void;
}

const EVENTS = ["Opened", "Closed", "Started", "Answered", "Unread"] as const;
type Handlers = Pick<DeskbellChatProps, `on${(typeof EVENTS)[number]}`>;

type Person = Record<"name" | "email" | "phone" | "token", string | undefined>;
type Look = Omit<DeskbellChatProps, "src" | "nonce" | "loggedOut" | keyof Person | keyof Handlers>;
type Call =
  | ["hide" | "show" | "reset"]
  | ["update", Look]
  | ["identify", Person]
  | ["on", string, (count: number) => void];

interface Page {
  /** An element with this id goes by the same name. */
  deskbell?: { push(call: Call): unknown } | Element;
  trustedTypes?: { createPolicy(name: string, rules: { createScriptURL(url: string): string }): Policy };
}

interface Policy {
  createScriptURL(url: string): string;
}

/** Where the page demands trusted types, the address needs somebody to vouch for it. */
let policy: Policy | undefined;
let script: HTMLScriptElement | undefined;
let leaving: ReturnType<typeof setTimeout> | undefined;
/** Outlasts the component: another layout may show the chat after a logout. */
let wasKnown = false;
/** The queue takes no listener back, so each event gets one for good, which calls the handler of the moment. */
const heard = new Set<string>();
let handlers: Handlers = {};

export function DeskbellChat({
  src,
  nonce,
  loggedOut,
  name,
  email,
  phone,
  token,
  ...look
}: DeskbellChatProps): null {
  useEffect(() => {
    clearTimeout(leaving);
    load(src, nonce);
    call(["show"]);
    return () => {
      // Strict mode and page changes unmount and mount again at once; only a lasting absence counts.
      leaving = setTimeout(() => call(["hide"]));
    };
  }, [src, nonce]);

  useEffect(() => {
    listen(look);
    return () => listen({});
  });

  // JSON leaves the handlers out.
  const told = JSON.stringify(look);
  useEffect(() => call(["update", JSON.parse(told)]), [told]);
  useEffect(() => {
    const isKnown = Boolean(name || email || phone || token);
    if (isKnown) call(["identify", { name, email, phone, token }]);
    // A page that does not know yet who is there says nothing of them.
    else if (wasKnown || (loggedOut && wasKnownOnEarlierPage())) call(["reset"]);
    wasKnown = isKnown;
  }, [name, email, phone, token, loggedOut]);
  return null;
}

function listen(now: Handlers): void {
  handlers = now;
  for (const event of EVENTS) {
    if (!now[`on${event}`] || heard.has(event)) continue;
    heard.add(event);
    call(["on", event.toLowerCase(), (count) => handlers[`on${event}`]?.(count)]);
  }
}

function wasKnownOnEarlierPage(): boolean {
  try {
    // `VISITOR_KEY` of the widget.
    return (localStorage.getItem("deskbell:visitor") ?? "{}") !== "{}";
  } catch {
    return false;
  }
}

/** The widget takes calls before it is there from a queue of the same name. */
function call(what: Call): void {
  const page = window as Page;
  if (page.deskbell && "push" in page.deskbell) page.deskbell.push(what);
  else page.deskbell = [what];
}

function load(src: string, nonce: string | undefined): void {
  if (script) return;
  const element = document.createElement("script");
  element.async = true;
  if (nonce) element.nonce = nonce;
  try {
    policy ??= (window as Page).trustedTypes?.createPolicy("deskbell", { createScriptURL: (url) => url });
  } catch {
    // The page does not know the name; it may still take the address as it is.
  }
  try {
    element.src = policy ? policy.createScriptURL(src) : src;
  } catch {
    // An error in an effect would take the whole site down.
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
