/**
 * The loader-to-widget contract and the public API. Pages stay open across server upgrades, so an old loader may load a
 * newer widget. Only make additive changes.
 */

export const LOCALES = ["en", "es", "fr", "de", "pt", "ar"] as const;
export type Locale = (typeof LOCALES)[number];
export type Position = "left" | "right" | "end";
export type Theme = "light" | "dark" | "auto";

export interface Identified {
  name?: string;
  email?: string;
  phone?: string;
  /** A JWT signed by the host site to verify the visitor's identity. Never stored. */
  token?: string;
}

export interface Options {
  locale: Locale;
  /** Where to send visitors when chat is unavailable. May be empty. */
  fallbackUrl: string;
  visitor: Identified;
  /** The widget fills the page and can't be closed. */
  page?: boolean;
}

/** Credentials for a conversation. */
export interface Key {
  conversationId: string;
  token: string;
}

/** The loader's interface to the widget. */
export interface Launcher {
  /** The loader's URL on the Deskbell server. API URLs are relative to it. */
  src: string;
  host: HTMLElement;
  /** The widget's parent element, which sets position, text direction, and language. */
  frame: HTMLElement;
  options: Options;
  /** Credentials from a redeemed link. Passed directly because storage may be blocked. */
  key?: Key | undefined;
  /** `label` is appended to the button's accessible name while there are unread replies. */
  setUnread(count: number, label?: string): void;
  /** Called when the visitor closes the widget. */
  closed(): void;
  /** Opens the widget as if the button were clicked. Missing in older loaders. */
  open?(): void;
  /** The host page's event listeners. Missing in older loaders, as is `extra`. */
  listeners?: Set<Listening>;
  /** Loads the extras chunk and passes it a value. */
  extra?(name: string, value?: unknown): void;
}

/** Rarely used features. `name` is a setting, an event, or an `ExtrasTask`. Unknown names are ignored. */
export interface ExtrasModule {
  take(launcher: Launcher, name: string, value: unknown, update: Api["update"]): void;
}

/** "#chat": the URL ends in `#chat`. "answerBy": the author of unread replies ("" if unnamed, `false` if none). */
export type Chore = "#chat" | "answerBy";

export type EventName = "opened" | "closed" | "started" | "answered" | "unread";
/** Only "unread" has a count. */
export type Listening = [event: EventName, listener: (count: number) => void];

export interface Opening {
  /** Prefills the message field, unless the visitor has typed in it. */
  message?: string;
}

/** The widget's interface to the loader. */
export interface ChatWindow {
  open(opening?: Opening): void;
  close(): void;
  /** Stops network activity while the widget is hidden. */
  pause(): void;
  resume(): void;
  /** Called when the options change. */
  update(): void;
  /** Clears the visitor's data. Missing in older widgets. */
  reset?(): void;
}

export interface WindowModule {
  start(launcher: Launcher): ChatWindow;
}

/** Set by the host page through the script's `data-` attributes or `update`. */
export interface Settings extends Identified {
  locale?: string;
  /** The accent color, as #rgb or #rrggbb. */
  colour?: string;
  position?: Position;
  theme?: Theme;
  /** The button's distance from the side and bottom edges, in pixels. */
  offsetX?: number | string;
  offsetY?: number | string;
  fallbackUrl?: string;
  /** Use "none" if the page has its own chat button. */
  button?: "none" | "auto";
  /** Short text beside the button. An empty string hides it. */
  label?: string;
}

/** Injected into the loader by the server: its public URL and the settings from the admin panel. */
export interface Served extends Settings {
  src: string;
  /** Paths that hide the button, including subpaths. Decoded and lowercase, with `*` as a wildcard. */
  hiddenOn?: string[];
}

/** `window.deskbell`. To queue calls before it loads: `(window.deskbell ||= []).push(["open"])`. */
export interface Api {
  open(opening?: Opening): void;
  close(): void;
  hide(): void;
  show(): void;
  /** Sets the visitor's details. Identifying a different person starts a new chat. */
  identify(visitor: Identified): void;
  update(settings: Settings): void;
  /** Clears the visitor and their chat from this device. Call on logout. */
  reset(): void;
  /** Returns a function that removes the listener. */
  on(...listening: Listening): () => void;
  push(call: Call): void;
}

/** API for the standalone chat page. With `data-page`, the loader shows and fetches nothing until `enter`. */
export interface PageApi extends Api {
  enter(key?: Key): void;
}

export type Call =
  | readonly ["open" | "close" | "hide" | "show" | "reset"]
  | readonly ["open", Opening]
  | readonly ["on", ...Listening]
  | readonly ["identify", Identified]
  | readonly ["update", Settings];

export const STORED = "deskbell:";

/** Stores the visitor as identified by the host page. Present whenever any of their data is stored. */
export const VISITOR_KEY = "deskbell:visitor";

/** Stores the visitor's credentials. If present, there's a conversation to resume. */
export const IDENTITY_KEY = "deskbell:identity";

/** Set when there may be unsent files in the IndexedDB database named `STORAGE_PREFIX`. */
export const FILES_KEY = "deskbell:files";

/** Set in sessionStorage while the widget is open. */
export const OPEN_KEY = "deskbell:open";
