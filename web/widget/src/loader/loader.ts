/** The one script of the page: draws the button, loads the window when it is wanted, answers `window.deskbell`. */
import {
  type Api,
  type Call,
  type ChatWindow,
  IDENTITY_KEY,
  type Launcher,
  type Options,
  type PageApi,
  type Settings,
  STORED,
  type WindowModule,
} from "../contract.ts";
import { append, aria, drawButton } from "./button.ts";
import { paint, set } from "./colour.ts";
import { localeOf, WORDS } from "./words.ts";

/** The hashed name of the window's module, beside this script; filled in by the build. */
declare const WINDOW_FILE: string;

const SLOW_MS = 10_000;

function load({ src, dataset }: HTMLScriptElement): Api {
  const { host, frame, button, note } = drawButton();
  const isPage = "page" in dataset;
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
  let loading: Promise<ChatWindow> | undefined;
  let wanted = false;
  let tries = 0;

  const update = (settings: Settings) => {
    const { colour, position, offsetX, offsetY, theme, locale, fallbackUrl } = settings || {};
    if (colour) paint(host, colour);
    if ((offsetX as number) >= 0) set(host, "offset-x", `${offsetX}px`);
    if ((offsetY as number) >= 0) set(host, "offset-y", `${offsetY}px`);
    if (position) frame.style.justifyItems = position;
    if (theme) host.dataset.theme = theme;
    if (locale) options.locale = localeOf(locale);
    if (fallbackUrl) note.href = fallbackUrl;
    Object.assign(options.visitor, settings);

    const [talk, sorry] = WORDS[options.locale];
    aria(frame, "label", talk);
    aria(button, "label", talk);
    frame.lang = options.locale;
    frame.dir = options.locale === "ar" ? "rtl" : "ltr";
    note.textContent = sorry;
    chat?.update();
  };
  const expanded = (open: boolean) => {
    wanted = open;
    aria(button, "expanded", open);
    note.hidden = true;
  };

  const launcher: Launcher = {
    src,
    host,
    frame,
    options,
    setUnread(_, label) {
      aria(button, "label", label || WORDS[options.locale][0]);
    },
    closed() {
      expanded(false);
      button.focus();
    },
  };

  const fetchWindow = () => {
    if (loading) return loading;
    // A module that failed to load stays failed under its address.
    const url = new URL(WINDOW_FILE + (tries ? `?${tries}` : ""), src).href;
    loading = (import(url) as Promise<WindowModule>)
      .then((module) => {
        chat = module.start(launcher);
        return chat;
      })
      .catch((error) => {
        loading = undefined;
        tries += 1;
        throw error;
      });
    return loading;
  };
  const warm = () => void fetchWindow().catch(() => {});

  const open = () => {
    expanded(true);
    const apologise = () => {
      note.href = options.fallbackUrl;
      note.hidden = false;
    };
    const slow = setTimeout(apologise, SLOW_MS);
    aria(button, "busy", true);
    fetchWindow()
      .then(
        (window) => {
          note.hidden = true;
          if (wanted) window.open();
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
    chat?.close();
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
      chat?.pause();
    },
    show() {
      host.hidden = false;
      chat?.resume();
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
      } catch {}
      options.visitor = {};
      chat?.reset?.();
    },
    push(call: Call) {
      const method = api[call[0]] as ((argument?: unknown) => void) | undefined;
      if (method) method(call[1]);
    },
  };

  expanded(false);
  button.hidden = isPage;
  button.onclick = () => (wanted ? close() : open());
  button.onpointerenter = button.onfocus = warm;
  update(dataset as Settings);

  /** Pages that change without loading may replace their body, or all that is in it. */
  const replaced = new MutationObserver(() => requestAnimationFrame(mount));
  const mount = () => {
    const { body, documentElement } = document;
    if (host.isConnected || !body) return;
    body.append(host);
    replaced.observe(documentElement, { childList: true });
    replaced.observe(body, { childList: true });
    // Whoever has a conversation sees what is new in it; nobody else costs a request.
    try {
      if (!isPage && localStorage.getItem(IDENTITY_KEY)) warm();
    } catch {}
  };
  if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", mount);
  else mount();
  return api;
}

/** Whom the page tells its readers to call or to write to; otherwise its website, where that will stand. */
function contactOfPage(): string {
  const link = document.querySelector<HTMLAnchorElement>("a[href^=tel],a[href^=mailto]");
  return link ? link.href : "/";
}

const page = window as unknown as { deskbell?: Api | Call[] };
const queued = page.deskbell;
if (!queued || !("open" in queued)) {
  let api: Api | undefined;
  try {
    api = load(document.currentScript as HTMLScriptElement);
    page.deskbell = api;
  } catch {
    // The browser lacks something that nothing goes without. The page must not, so it gets a plain link.
    const link = append(document.documentElement, "a") as HTMLAnchorElement;
    link.href = contactOfPage();
    link.textContent = WORDS.en[1];
  }
  if (api && queued) for (let i = 0; i < queued.length; i += 1) api.push(queued[i] as Call);
}
