/**
 * What the loader and the window agree on, and what the page may ask for. Pages stay open while the server is renewed, so
 * a loader may meet the window of a later release: what stands here may be added to, not changed.
 */

export const LOCALES = ["en", "es", "fr", "de", "pt", "ar"] as const;
export type Locale = (typeof LOCALES)[number];
export type Position = "left" | "right" | "end";
export type Theme = "light" | "dark" | "auto";

export interface Identified {
  name?: string;
  email?: string;
  phone?: string;
  /** A JWT by which the website vouches for the visitor. It is never stored. */
  token?: string;
}

export interface Options {
  locale: Locale;
  /** Where a visitor who cannot be served here is sent; empty if nowhere. */
  fallbackUrl: string;
  visitor: Identified;
  /** The window is the whole page, and cannot be closed. */
  page?: boolean;
}

/** What opens a conversation. */
export interface Key {
  conversationId: string;
  token: string;
}

/** What the window gets from the loader. */
export interface Launcher {
  /** The address of the loader on its server; the API stands beside it. */
  src: string;
  host: HTMLElement;
  /** Has the place, the direction and the language; the window puts itself into it. */
  frame: HTMLElement;
  options: Options;
  /** What a link was exchanged for. It is handed over because the browser may store nothing. */
  key?: Key | undefined;
  /** `label` is added to the button's name while there is something to read. */
  setUnread(count: number, label?: string): void;
  /** The visitor closed the window. */
  closed(): void;
  /** As a tap on the button. Loaders of earlier releases lack it. */
  open?(): void;
  /** Who listens to what. Loaders of earlier releases lack it, and `extra`. */
  listeners?: Set<Listening>;
  /** Hands something to the extras, which are fetched for it. */
  extra?(name: string, value?: unknown): void;
}

/** What few pages need. `name` is a setting, an event or a `Chore`; what is not known is passed over. */
export interface ExtrasModule {
  take(launcher: Launcher, name: string, value: unknown, update: Api["update"]): void;
}

/** The address ends in `#chat`; who has written what is unread: a name, "" for nobody in particular, or `false`. */
export type Chore = "#chat" | "answerBy";

export type EventName = "opened" | "closed" | "started" | "answered" | "unread";
/** Only "unread" has a count. */
export type Listening = [event: EventName, listener: (count: number) => void];

export interface Opening {
  /** Is put into the field, unless the visitor has written something there. */
  message?: string;
}

/** What the loader gets from the window's module. */
export interface ChatWindow {
  open(opening?: Opening): void;
  close(): void;
  /** Leaves the network alone while the widget is hidden. */
  pause(): void;
  resume(): void;
  /** The options have changed. */
  update(): void;
  /** Forgets the visitor. Windows of earlier releases cannot. */
  reset?(): void;
}

export interface WindowModule {
  start(launcher: Launcher): ChatWindow;
}

/** What the page may set, as `data-` attributes of the script or through `update`. */
export interface Settings extends Identified {
  locale?: string;
  /** The accent, as #rgb or #rrggbb. */
  colour?: string;
  position?: Position;
  theme?: Theme;
  /** How far the button is from the edge beside it, and from the one below, in pixels. */
  offsetX?: number | string;
  offsetY?: number | string;
  fallbackUrl?: string;
  /** "none" for a page with a launcher of its own. */
  button?: "none" | "auto";
  /** A few words beside the button; empty for none. */
  label?: string;
}

/** What the server writes into the loader: its public address, and what the panel has set. */
export interface Served extends Settings {
  src: string;
  /** Pages without the button, each with all below it: paths, decoded and in lower case, `*` for anything. */
  hiddenOn?: string[];
}

/** `window.deskbell`; before it is there, calls may be queued: `(window.deskbell ||= []).push(["open"])`. */
export interface Api {
  open(opening?: Opening): void;
  close(): void;
  hide(): void;
  show(): void;
  /** Who the visitor is, as far as the page knows. Somebody else than before begins a chat of their own. */
  identify(visitor: Identified): void;
  update(settings: Settings): void;
  /** Forgets the visitor and their chat on this device: for whoever logs out. */
  reset(): void;
  /** Gives what removes the listener. */
  on(...listening: Listening): () => void;
  push(call: Call): void;
}

/** What the chat's own page has besides. With `data-page` the loader shows and fetches nothing until `enter`. */
export interface PageApi extends Api {
  enter(key?: Key): void;
}

export type Call =
  | readonly ["open" | "close" | "hide" | "show" | "reset"]
  | readonly ["open", Opening]
  | readonly ["on", ...Listening]
  | readonly ["identify", Identified]
  | readonly ["update", Settings];

/** How the names of all begin that is kept in the browser. */
export const STORED = "deskbell:";

/** Where the browser keeps whom the page took the visitor for, as long as anything of them is kept. */
export const VISITOR_KEY = "deskbell:visitor";

/** Where the browser keeps who the visitor is; its presence means that there is a conversation to come back to. */
export const IDENTITY_KEY = "deskbell:identity";

/** Says that there may be files that are not sent yet. They are in the IndexedDB database named `STORED`. */
export const FILES_KEY = "deskbell:files";

/** In the storage of the tab, while its window is open. */
export const OPEN_KEY = "deskbell:open";
