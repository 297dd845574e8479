/** The embed script. Renders the button, loads the widget on demand, and implements `window.deskbell`. */
import {
  type Api,
  type Call,
  type ChatWindow,
  type ExtrasModule,
  IDENTITY_KEY,
  type Launcher,
  type Listening,
  OPEN_KEY,
  type Opening,
  type Options,
  type PageApi,
  type Served,
  type Settings,
  STORED,
  type WindowModule,
} from "../contract.ts";
import { append, aria, drawButton } from "./button.ts";
import { paint, set } from "./colour.ts";
import { keepOnPage } from "./place.ts";
import { localeOf, WORDS } from "./words.ts";

/** The hash in chunk file names. Filled in by the build. */
declare const PARTS_HASH: string;
/** Filled in by the server. */
declare const __SERVED__: Served;

const SLOW_MS = 10_000;
/**
 * Matches rare or malformed settings, which the extras chunk handles. Ignores unrelated attributes added by plugins.
 */
const EXTRA =
  /^(?=col|pos|off|the|lan|loc|fal|label=|hiddenOn)(?!(colour=#([\da-fA-F]{3}){1,2}|position=(left|right|end)|offset[XY]=[\d.]+|theme=(light|dark|auto))$|locale=(en|es|fr|de|pt|ar)|fallbackUrl)/;

function load(served: Served): Api {
  // `currentScript` is null in modules.
  const script = document.currentScript || document.querySelector('[type=module][src*="/widget.js"]');
  const { src = "", dataset = {} } = (script || {}) as Partial<HTMLScriptElement>;
  const [host, frame, button, note] = drawButton();
  const isPage = dataset.page === "";
  const options: Options = {
    page: isPage,
    locale: localeOf(document.documentElement.lang || navigator.language),
    get fallbackUrl() {
      // Allow any destination, but no scheme that runs code.
      return /^(https?|mailto|tel):/.test(note.protocol) ? note.href : isPage ? "" : contactOfPage();
    },
    visitor: {},
  };
  let chat: ChatWindow | undefined;
  let wanted: boolean;
  let retry = "";

  const listeners = new Set<Listening>();
  const extra = (name: string, value?: unknown) =>
    part<ExtrasModule>("extras").then(
      (module) => module.take(launcher, name, value, update),
      () => {},
    );
  const launcher: Launcher = {
    src,
    host,
    frame,
    options,
    setUnread(_, label) {
      aria(button, "label", WORDS[options.locale][0] + (label ? `, ${label}` : ""));
    },
    closed() {
      expanded(false);
      button.focus();
    },
    open: () => open(),
    listeners,
    extra,
  };

  /** Tries the script's URL first, since the server may have several hostnames or not know its own. */
  const part = <Module>(name: string, from = /\/widget\.js/.test(src) ? src : served.src): Promise<Module> =>
    // Browsers cache failed imports, so a retry needs a new URL.
    import(new URL(`widget/${name}-${PARTS_HASH}.js${retry}`, from).href).then(
      (module) => {
        launcher.src = from;
        return module;
      },
      (error) => {
        // A caching plugin may have copied this script to another location.
        if (from !== served.src) return part(name, served.src);
        retry += "?1";
        throw error;
      },
    );

  const update = (settings: Settings) => {
    for (const name in settings) {
      const value = settings[name as "name"] as string;
      if (EXTRA.test(`${name}=${value}`)) void extra(name, value);
      if (name === "offsetX" && +value >= 0) set(host, "offset-x", `${value}px`);
      if (name === "offsetY" && +value >= 0) set(host, "offset-y", `${value}px`);
      if (!value) continue;
      if (name === "button") button.hidden = value === "none";
      if (name === "colour") paint(host, value);
      if (name === "position") frame.style.justifyItems = value;
      if (name === "theme") host.dataset.theme = value;
      if (name === "locale") options.locale = localeOf(value);
      if (name === "fallbackUrl") note.href = value;
    }
    Object.assign(options.visitor, settings);

    const [talk, sorry] = WORDS[options.locale];
    aria(frame, "label", talk);
    aria(button, "label", talk);
    frame.lang = options.locale;
    frame.dir = options.locale === "ar" ? "rtl" : "ltr";
    note.textContent = sorry;
    if (chat) chat.update();
  };
  const expanded = (open: boolean) => {
    wanted = open;
    aria(button, "expanded", open);
    note.hidden = true;
  };

  const loaded = async () =>
    chat ||
    part<WindowModule>(options.locale === "en" ? "window" : `window-${options.locale}`).then(
      (module) => (chat ||= module.start(launcher)),
    );
  const warm = () => loaded().catch(() => {});

  const open = (opening?: Opening) => {
    expanded(true);
    const apologise = () => {
      note.href = options.fallbackUrl;
      note.hidden = false;
    };
    const slow = setTimeout(apologise, SLOW_MS);
    aria(button, "busy", true);
    loaded()
      .then(
        (window) => {
          note.hidden = true;
          if (wanted) window.open(opening);
        },
        () => {
          expanded(false);
          apologise();
        },
      )
      .finally(() => {
        clearTimeout(slow);
        aria(button, "busy", false);
      });
  };
  const close = () => {
    expanded(false);
    if (chat) chat.close();
  };
  const api: PageApi = {
    enter(key) {
      launcher.key = key;
      open();
    },
    open,
    close,
    hide() {
      host.hidden = true;
      if (chat) chat.pause();
    },
    show() {
      host.hidden = false;
      if (chat) chat.resume();
    },
    identify(visitor) {
      options.visitor = {};
      update(visitor);
    },
    update,
    reset() {
      // Clear storage synchronously, since the page may be about to unload.
      try {
        for (const key in localStorage) if (key.startsWith(STORED)) localStorage.removeItem(key);
        indexedDB.deleteDatabase(STORED);
      } catch {}
      options.visitor = {};
      // biome-ignore lint/complexity/useOptionalChain: it is longer in what old browsers read
      if (chat && chat.reset) chat.reset();
    },
    on(...listening) {
      listeners.add(listening);
      return () => listeners.delete(listening);
    },
    push(call: Call) {
      const method = api[call[0]] as ((...given: unknown[]) => void) | undefined;
      if (method) method(call[1], call[2]);
    },
  };

  expanded(false);
  button.hidden = isPage;
  // Hide the button until the extras chunk has checked the path.
  if (served.hiddenOn) button.style.display = "none";
  // Use the capture phase to run before the host page's focus traps.
  addEventListener(
    "click",
    (event) => {
      for (const target of event.composedPath() as HTMLAnchorElement[]) {
        if (target === button) wanted ? close() : open();
        // Check the raw attribute too, since `<base>` can resolve it to another page.
        if (
          target.href &&
          (target.getAttribute("href") === "#chat" || target.href === new URL("#chat", location.href).href) &&
          !document.querySelector("#chat")
        ) {
          event.preventDefault();
          open();
        }
      }
    },
    true,
  );
  button.onpointerenter = button.onfocus = warm;
  update(served);
  update(dataset as Settings);
  keepOnPage(host, () => location.hash === "#chat" && extra("#chat"));
  // Preload only for visitors with a conversation, so they see new replies.
  const carryOn = () => {
    try {
      if (!isPage && (localStorage[IDENTITY_KEY] || sessionStorage[OPEN_KEY])) warm();
    } catch {}
  };
  carryOn();
  addEventListener("pageshow", (event) => {
    if (!event.persisted) return;
    // Restored from the back/forward cache. The visitor may have logged out since.
    options.visitor = {};
    carryOn();
  });
  return api;
}

/** Returns the page's first phone or email link, or else the home page. */
function contactOfPage(): string {
  const link = document.querySelector<HTMLAnchorElement>("a[href^=tel],a[href^=mailto]");
  return link ? link.href : "/";
}

const page = window as unknown as { deskbell?: Api | Call[] };
const queued = page.deskbell || [];
if (!("open" in queued)) {
  let api: Api | undefined;
  try {
    api = load(__SERVED__);
    page.deskbell = api;
  } catch {
    // The browser lacks a required feature, so fall back to a plain link.
    const link = append(document.documentElement, "a") as HTMLAnchorElement;
    link.href = contactOfPage();
    link.textContent = WORDS.en[1];
  }
  // `queued` may be an element with the ID "deskbell" rather than an array.
  if (api && queued.length) for (const call of queued) api.push(call);
}
