/** The one script of the page: draws the button, loads the window when it is wanted, answers `window.deskbell`. */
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

/** In the names of the modules that this loads; filled in by the build. */
declare const PARTS_HASH: string;
/** Filled in by the server. */
declare const __SERVED__: Served;

const SLOW_MS = 10_000;
/** For the extras: rare, or meant for us and not as it should be. Other attributes are left alone: plugins add their own. */
const EXTRA =
  /^(?=col|pos|off|the|lan|loc|fal|label=|hiddenOn)(?!(colour=#([\da-fA-F]{3}){1,2}|position=(left|right|end)|offset[XY]=[\d.]+|theme=(light|dark|auto))$|locale=(en|es|fr|de|pt|ar)|fallbackUrl)/;

function load(served: Served): Api {
  // A module is never the current script.
  const script = document.currentScript || document.querySelector('[type=module][src*="/widget.js"]');
  const { src = "", dataset = {} } = (script || {}) as Partial<HTMLScriptElement>;
  const [host, frame, button, note] = drawButton();
  const isPage = dataset.page === "";
  const options: Options = {
    page: isPage,
    locale: localeOf(document.documentElement.lang || navigator.language),
    get fallbackUrl() {
      // The address may point anywhere, but it may not run code.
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

  /** The script's own address goes first: the server may have several, or not know its own. */
  const part = <Module>(name: string, from = /\/widget\.js/.test(src) ? src : served.src): Promise<Module> =>
    // A module that failed to load stays failed under its address.
    import(new URL(`widget/${name}-${PARTS_HASH}.js${retry}`, from).href).then(
      (module) => {
        launcher.src = from;
        return module;
      },
      (error) => {
        // This may be a copy, made by a speed plugin.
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
      // At once and here, for the page may go away in the next moment.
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
  // Until the extras know whether this is such a page.
  if (served.hiddenOn) button.style.display = "none";
  // Before a focus trap of the page can stop it.
  addEventListener(
    "click",
    (event) => {
      for (const target of event.composedPath() as HTMLAnchorElement[]) {
        if (target === button) wanted ? close() : open();
        // As it is written, too: `<base>` would lead it to another page.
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
  // Whoever has a conversation sees what is new in it; nobody else costs a request.
  const carryOn = () => {
    try {
      if (!isPage && (localStorage[IDENTITY_KEY] || sessionStorage[OPEN_KEY])) warm();
    } catch {}
  };
  carryOn();
  addEventListener("pageshow", (event) => {
    if (!event.persisted) return;
    // The browser has kept this page for "back". Whoever it spoke of may have logged out since.
    options.visitor = {};
    carryOn();
  });
  return api;
}

/** Whom the page tells its readers to call or to write to; otherwise its website, where that will stand. */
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
    // The browser lacks something that nothing goes without. The page must not, so it gets a plain link.
    const link = append(document.documentElement, "a") as HTMLAnchorElement;
    link.href = contactOfPage();
    link.textContent = WORDS.en[1];
  }
  // An element with the id "deskbell" is no list.
  if (api && queued.length) for (const call of queued) api.push(call);
}
