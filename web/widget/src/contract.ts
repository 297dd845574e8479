/**
 * The loader-to-widget contract and the public API. Pages stay open across server upgrades, so an old loader may load a
 * newer widget. Only make additive changes.
 */

export const LOCALES = ["en", "es", "fr", "de", "pt", "ar"] as const;
export type Locale = (typeof LOCALES)[number];
export type Position = "left" | "right" | "end";
export type Theme = "light" | "dark" | "auto";

export interface VisitorDetails {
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
  visitor: VisitorDetails;
  /** The widget fills the page and can't be closed. */
  page?: boolean;
}

/** Credentials for a conversation. */
export interface ConversationKey {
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
  key?: ConversationKey | undefined;
  /** `label` is appended to the button's accessible name while there are unread replies. */
  setUnread(count: number, label?: string): void;
  /** Called when the visitor closes the widget. */
  closed(): void;
  /** Opens the widget as if the button were clicked. Missing in older loaders. */
  open?(): void;
  /** The host page's event listeners. Missing in older loaders, as is `extra`. */
  listeners?: Set<Subscription>;
  /** Loads the extras chunk and passes it a value. */
  extra?(name: string, value?: unknown): void;
}

/** Rarely used features. `name` is a setting, an event, or an `ExtrasTask`. Unknown names are ignored. */
export interface ExtrasModule {
  take(launcher: Launcher, name: string, value: unknown, update: Api["update"]): void;
}

/** "#chat": the URL ends in `#chat`. "answerBy": the author of unread replies ("" if unnamed, `false` if none). */
export type ExtrasTask = "#chat" | "answerBy";

export type EventName = "opened" | "closed" | "started" | "answered" | "unread";
/** Only "unread" has a count. */
export type Subscription = [event: EventName, listener: (count: number) => void];

export interface OpenOptions {
  /** Prefills the message field, unless the visitor has typed in it. */
  message?: string;
}

/** The widget's interface to the loader. */
export interface ChatWidget {
  open(options?: OpenOptions): void;
  close(): void;
  /** Stops network activity while the widget is hidden. */
  pause(): void;
  resume(): void;
  /** Called when the options change. */
  update(): void;
  /** Clears the visitor's data. Missing in older widgets. */
  reset?(): void;
}

export interface WidgetModule {
  start(launcher: Launcher): ChatWidget;
}

/** Set by the host page through the script's `data-` attributes or `update`. */
export interface Settings extends VisitorDetails {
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
export interface ServerSettings extends Settings {
  src: string;
  /** Paths that hide the button, including subpaths. Decoded and lowercase, with `*` as a wildcard. */
  hiddenOn?: string[];
}

/** `window.deskbell`. To queue calls before it loads: `(window.deskbell ||= []).push(["open"])`. */
export interface Api {
  open(options?: OpenOptions): void;
  close(): void;
  hide(): void;
  show(): void;
  /** Sets the visitor's details. Identifying a different person starts a new chat. */
  identify(visitor: VisitorDetails): void;
  update(settings: Settings): void;
  /** Clears the visitor and their chat from this device. Call on logout. */
  reset(): void;
  /** Returns a function that removes the listener. */
  on(...subscription: Subscription): () => void;
  push(call: Call): void;
}

/** API for the standalone chat page. With `data-page`, the loader shows and fetches nothing until `enter`. */
export interface PageApi extends Api {
  enter(key?: ConversationKey): void;
}

export type Call =
  | readonly ["open" | "close" | "hide" | "show" | "reset"]
  | readonly ["open", OpenOptions]
  | readonly ["on", ...Subscription]
  | readonly ["identify", VisitorDetails]
  | readonly ["update", Settings];

export const STORAGE_PREFIX = "deskbell:";

/** Stores the visitor as identified by the host page. Present whenever any of their data is stored. */
export const VISITOR_KEY = "deskbell:visitor";

/** Stores the visitor's credentials. If present, there's a conversation to resume. */
export const IDENTITY_KEY = "deskbell:identity";

/** Set when there may be unsent files in the IndexedDB database named `STORAGE_PREFIX`. */
export const FILES_KEY = "deskbell:files";

/** Set in sessionStorage while the widget is open. */
export const OPEN_KEY = "deskbell:open";
