/** The embed script. Renders the button, loads the widget on demand, and implements `window.deskbell`. */
import {
  type Api,
  type Call,
  type ChatWidget,
  type ExtrasModule,
  IDENTITY_KEY,
  type Launcher,
  OPEN_KEY,
  type OpenOptions,
  type Options,
  type PageApi,
  type ServerSettings,
  type Settings,
  STORAGE_PREFIX,
  type Subscription,
  type WidgetModule,
} from "../contract.ts";
import { avoidControls } from "./avoid-controls.ts";
import { append, createButton, setAria } from "./button.ts";
import { applyAccent, setCssVariable } from "./color.ts";
import { keepMounted } from "./mount.ts";
import { resolveLocale, STRINGS } from "./strings.ts";

/** The hash in chunk file names. Filled in by the build. */
declare const PARTS_HASH: string;
/** Filled in by the server. */
declare const __SERVED__: ServerSettings;

const SLOW_MS = 10_000;
/**
 * Matches rare or malformed settings, which the extras chunk handles. Ignores unrelated attributes added by plugins.
 */
const NEEDS_EXTRAS =
  /^(?=col|pos|off|the|lan|loc|fal|label=|hiddenOn)(?!(colour=#([\da-fA-F]{3}){1,2}|position=(left|right|end)|offset[XY]=[\d.]+|theme=(light|dark|auto))$|locale=(en|es|fr|de|pt|ar)|fallbackUrl)/;

function load(serverSettings: ServerSettings): Api {
  // `currentScript` is null in modules.
  const script = document.currentScript || document.querySelector('[type=module][src*="/widget.js"]');
  const { src = "", dataset = {} } = (script || {}) as Partial<HTMLScriptElement>;
  const [host, frame, button, fallbackLink] = createButton();
  const isPage = dataset.page === "";
  const options: Options = {
    page: isPage,
    locale: resolveLocale(document.documentElement.lang || navigator.language),
    get fallbackUrl() {
      // Allow any destination, but no scheme that runs code.
      if (/^(https?|mailto|tel):/.test(fallbackLink.protocol)) {
        return fallbackLink.href;
      }
      return isPage ? "" : findContactUrl();
    },
    visitor: {},
  };

  let widget: ChatWidget | undefined;
  let shouldBeOpen: boolean;
  let retrySuffix = "";

  const listeners = new Set<Subscription>();
  const extra = (name: string, value?: unknown) =>
    importChunk<ExtrasModule>("extras").then(
      (module) => module.take(launcher, name, value, update),
      () => {},
    );
  const launcher: Launcher = {
    src,
    host,
    frame,
    options,
    setUnread(_, label) {
      setAria(button, "label", STRINGS[options.locale][0] + (label ? `, ${label}` : ""));
    },
    closed() {
      setExpanded(false);
      button.focus();
    },
    open: () => open(),
    listeners,
    extra,
  };

  /** Tries the script's URL first, since the server may have several hostnames or not know its own. */
  const importChunk = <Module>(
    name: string,
    from = /\/widget\.js/.test(src) ? src : serverSettings.src,
  ): Promise<Module> =>
    // Browsers cache failed imports, so a retry needs a new URL.
    import(new URL(`widget/${name}-${PARTS_HASH}.js${retrySuffix}`, from).href).then(
      (module) => {
        launcher.src = from;
        return module;
      },
      (error) => {
        // A caching plugin may have copied this script to another location.
        if (from !== serverSettings.src) {
          return importChunk(name, serverSettings.src);
        }
        retrySuffix += "?1";
        throw error;
      },
    );

  const update = (settings: Settings) => {
    for (const name in settings) {
      const value = settings[name as "name"] as string;
      if (NEEDS_EXTRAS.test(`${name}=${value}`)) {
        void extra(name, value);
      }
      if (name === "offsetX" && +value >= 0) {
        setCssVariable(host, "offset-x", `${value}px`);
      }
      if (name === "offsetY" && +value >= 0) {
        setCssVariable(host, "offset-y", `${value}px`);
      }

      if (!value) {
        continue;
      }
      if (name === "button") {
        button.hidden = value === "none";
      }
      if (name === "colour") {
        applyAccent(host, value);
      }
      if (name === "position") {
        frame.style.justifyItems = value;
      }
      if (name === "theme") {
        host.dataset.theme = value;
      }
      if (name === "locale") {
        options.locale = resolveLocale(value);
      }
      if (name === "fallbackUrl") {
        fallbackLink.href = value;
      }
    }
    Object.assign(options.visitor, settings);

    const [buttonLabel, unavailableText] = STRINGS[options.locale];
    setAria(frame, "label", buttonLabel);
    setAria(button, "label", buttonLabel);
    frame.lang = options.locale;
    frame.dir = options.locale === "ar" ? "rtl" : "ltr";
    fallbackLink.textContent = unavailableText;
    if (widget) {
      widget.update();
    }
  };

  const setExpanded = (open: boolean) => {
    shouldBeOpen = open;
    setAria(button, "expanded", open);
    fallbackLink.hidden = true;
  };

  const loadWidget = async () =>
    widget ||
    importChunk<WidgetModule>(options.locale === "en" ? "window" : `window-${options.locale}`).then(
      (module) => (widget ||= module.start(launcher)),
    );
  const preload = () => loadWidget().catch(() => {});

  const open = (openOptions?: OpenOptions) => {
    setExpanded(true);

    const showFallback = () => {
      fallbackLink.href = options.fallbackUrl;
      fallbackLink.hidden = false;
    };
    const slowTimer = setTimeout(showFallback, SLOW_MS);
    setAria(button, "busy", true);

    loadWidget()
      .then(
        (instance) => {
          fallbackLink.hidden = true;
          if (shouldBeOpen) {
            instance.open(openOptions);
          }
        },
        () => {
          setExpanded(false);
          showFallback();
        },
      )
      .finally(() => {
        clearTimeout(slowTimer);
        setAria(button, "busy", false);
      });
  };

  const close = () => {
    setExpanded(false);
    if (widget) {
      widget.close();
    }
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
      if (widget) {
        widget.pause();
      }
    },
    show() {
      host.hidden = false;
      if (widget) {
        widget.resume();
      }
    },
    identify(visitor) {
      options.visitor = {};
      update(visitor);
    },
    update,
    reset() {
      // Clear storage synchronously, since the page may be about to unload.
      try {
        for (const key in localStorage) {
          if (key.startsWith(STORAGE_PREFIX)) {
            localStorage.removeItem(key);
          }
        }
        indexedDB.deleteDatabase(STORAGE_PREFIX);
      } catch {}
      options.visitor = {};
      // biome-ignore lint/complexity/useOptionalChain: it is longer in what old browsers read
      if (widget && widget.reset) {
        widget.reset();
      }
    },
    on(...subscription) {
      listeners.add(subscription);
      return () => listeners.delete(subscription);
    },
    push(call: Call) {
      const method = api[call[0]] as ((...args: unknown[]) => void) | undefined;
      if (method) {
        method(call[1], call[2]);
      }
    },
  };

  setExpanded(false);
  button.hidden = isPage;
  // Hide the button until the extras chunk has checked the path.
  if (serverSettings.hiddenOn) {
    button.style.display = "none";
  }

  // Use the capture phase to run before the host page's focus traps.
  addEventListener(
    "click",
    (event) => {
      for (const target of event.composedPath() as HTMLAnchorElement[]) {
        if (target === button) {
          shouldBeOpen ? close() : open();
        }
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
  button.onpointerenter = button.onfocus = preload;

  update(serverSettings);
  update(dataset as Settings);
  avoidControls(host, button);
  keepMounted(host, () => location.hash === "#chat" && extra("#chat"));

  // Preload only for visitors with a conversation, so they see new replies.
  const resumeChat = () => {
    try {
      if (!isPage && (localStorage[IDENTITY_KEY] || sessionStorage[OPEN_KEY])) {
        preload();
      }
    } catch {}
  };
  resumeChat();

  addEventListener("pageshow", (event) => {
    if (!event.persisted) {
      return;
    }
    // Restored from the back/forward cache. The visitor may have logged out since.
    options.visitor = {};
    resumeChat();
  });

  return api;
}

/** Returns the page's first phone or email link, or else the home page. */
function findContactUrl(): string {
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
    link.href = findContactUrl();
    link.textContent = STRINGS.en[1];
  }
  // `queued` may be an element with the ID "deskbell" rather than an array.
  if (api && queued.length) {
    for (const call of queued) {
      api.push(call);
    }
  }
}
