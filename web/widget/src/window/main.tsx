/** Starts the window: joins the engine with the browser and draws what it says. */
import { render } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { newId } from "../../../files/prepare.js";
import { h } from "../../build/jsx.mjs";
import { Engine } from "../chat/engine.ts";
import type { ChatState } from "../chat/state.ts";
import { INITIAL, unread } from "../chat/step.ts";
import { type ChatWindow, IDENTITY_KEY, type Launcher, VISITOR_KEY } from "../contract.ts";
import type { LaterHost, LaterPart } from "../later/contract.ts";
import { browserMemory } from "../ports/memory.ts";
import { visitorToken } from "../ports/random.ts";
import { httpServer, type Login } from "../ports/server.ts";
import { openSocket } from "../ports/socket.ts";
import { onWake } from "../ports/wake.ts";
import { addStyle } from "../style.ts";
import { App } from "./app.tsx";
import { drawBadge } from "./badge.ts";
import { useFields } from "./fields.tsx";
import { keepFiles } from "./files.ts";
import { fill } from "./format.ts";
import { tell, watchNews } from "./news.ts";
import { keepOpenness, wasOpen } from "./openness.ts";
import { keepEventsIn } from "./own-events.ts";
import { lazy } from "./parts.ts";
import { styles } from "./style.ts";
import type { Actions, Contact } from "./view.ts";
import { isSomebodyElse, personOf } from "./visitor.ts";
import { builtIn, wordsOf } from "./words.ts";

/** Filled in by the build. */
declare const LATER_HASH: string;

const INFO_FRESH_MS = 60_000;
const INFO_RETRY_MS = 1_000;

export function start(launcher: Launcher): ChatWindow {
  const { options } = launcher;
  const api = new URL("api/v1/", launcher.src);
  const mount = draw(launcher);
  const showOnButton = drawBadge(launcher);
  const tellNews = watchNews(launcher);
  let open = false;
  /** What had the focus when the window was opened. */
  let opener: HTMLElement | null;
  let informedAt = 0;
  let drawn = 0;
  let heard = 0;
  let words = builtIn(options.locale);
  let takesFocus = true;
  let leftToken: string | undefined;

  const memory = browserMemory(share);
  const login: Login = {
    token: () => (options.visitor.token && !isOther() ? `${options.visitor.token}` : undefined),
  };
  const engine = new Engine(
    {
      now: Date.now,
      random: Math.random,
      token: visitorToken,
      after(ms, callback) {
        const timer = setTimeout(callback, ms);
        return () => clearTimeout(timer);
      },
      openSocket: (id, events) => openSocket(api, id, events),
      server: httpServer(api, () => options.locale, login),
      memory,
    },
    (state) => {
      tellNews(state);
      schedule();
    },
  );
  let draft = memory.draft();
  /** What the page has put into the field. It is not stored before the visitor writes on. */
  let offered = "";
  let typed: Contact = {};
  /** Changes with whoever is here, so that nothing stays in a field. */
  let visit = {};
  /** The chat is hidden: its customer may have logged out, or somebody else is here while it is still being sent. */
  let isStranger = false;
  /** What that somebody has written meanwhile. */
  let next = nobody();
  let sound = memory.sound();

  let css = styles;
  const host: LaterHost = {
    h,
    api,
    root: mount,
    frame: launcher.frame,
    redraw: schedule,
    style(more) {
      css += more;
      addStyle(mount, css);
    },
    useLayoutEffect,
    useRef,
    useFields,
    login,
  };
  const files = keepFiles(launcher, host, belong);
  const later = lazy<LaterPart>(`./later-${LATER_HASH}.js`, host);
  const chime = () => void later.load().then(() => later.part?.chime());
  const openness = options.page ? null : keepOpenness(() => open && act.close());

  const act: Actions = {
    send(text, urgent, contact) {
      // Pasted text can contain NUL, which the server rejects.
      const body = text.replace(/\0/g, "");
      takesFocus = true;
      if (isStranger) {
        next.sent = [body, urgent, contact];
        return schedule();
      }
      draft = "";
      memory.saveDraft("");
      belong();
      const announced = files.part?.hand();
      if (body || announced)
        engine.dispatch({
          type: "submitted",
          clientId: newId(),
          body,
          urgent,
          files: announced,
          visitor: contact,
        });
    },
    give: (given) => engine.dispatch({ type: "contact_given", given }),
    readContact: () => engine.dispatch({ type: "contact_wanted" }),
    retry: (clientId) => engine.dispatch({ type: "retried", clientId }),
    typed(text) {
      if (isStranger) {
        next.draft = text;
        return;
      }
      draft = text;
      memory.saveDraft(text);
      belong();
      if (text) engine.dispatch({ type: "typed" });
    },
    looked() {
      if (open && !document.hidden) engine.dispatch({ type: "looked" });
    },
    end: leave,
    close() {
      close(true);
      launcher.closed();
      opener?.focus({ preventScroll: true });
    },
    toggleSound() {
      sound = !sound;
      memory.saveSound(sound);
      if (sound) chime();
      schedule();
    },
  };

  /** Draws once for everything that happened in one go. */
  function schedule(): void {
    if (drawn) return;
    drawn = requestAnimationFrame(show);
    // A page in the background has no frames, but its button still counts.
    if (document.hidden) show();
  }

  function show(): void {
    cancelAnimationFrame(drawn);
    drawn = 0;
    if (!words) return;
    if (isStranger) recognise();
    const { state } = engine;
    const { rejected, timeline, historyUpTo, info } = state;
    if (rejected && rejected !== returned) {
      returned = rejected;
      draft = rejected.body;
      memory.saveDraft(draft);
    }
    // The server was out of reach when the window was opened, and is back.
    if (state.unreachable && state.connection === "live") inform();
    files.follow(state, open && !isStranger);
    // From the first letter on, so that it is there when the message is stored, or the network goes.
    if (!state.paused && (draft || state.identity || info?.text_terms || /\p{N}/u.test(`${info?.greeting}`)))
      void later.load();
    const count = isStranger ? 0 : unread(state);
    if (sound && count > heard && historyUpTo !== null && timeline.upTo > historyUpTo) chime();
    heard = count;
    showOnButton(open, open ? 0 : count, fill(words.unread, `${count}`), state.presence?.agent ?? "");
    later.part?.vouch(state, act);
    later.part?.showCount(open ? 0 : count);
    const seen = isStranger
      ? { state: { ...INITIAL, info, unreachable: state.unreachable, busy: isOther() }, ...next }
      : { state, draft, typed, files };
    render(
      open ? (
        <App {...{ ...seen, options, words, sound, takesFocus, act }} later={later.part} key={visit} />
      ) : null,
      mount,
    );
  }
  let returned: ChatState["rejected"] = null;

  function inform(): void {
    const fresh = Date.now() - informedAt < (engine.state.info ? INFO_FRESH_MS : INFO_RETRY_MS);
    if (fresh) return;
    informedAt = Date.now();
    void engine.inform();
  }

  function close(byVisitor = false): void {
    if (open) tell(launcher, "closed");
    open = false;
    takesFocus = true;
    openness?.closed(byVisitor);
    show();
  }

  /** Puts the page's words into the field, unless the visitor's are there. */
  function offer(message: unknown): void {
    if (typeof message !== "string" || (draft && draft !== offered)) return;
    draft = offered = message;
    takesFocus = true;
    visit = {};
    show();
  }

  /** The window is as it was on the page before. */
  function carryOn(): void {
    if (options.page) return;
    if (wasOpen()) {
      takesFocus = false;
      launcher.open?.();
    } else if (open) act.close();
  }

  /** The browser has kept this page for "back". On the pages between, the visitor may have written on, or logged out. */
  function comeBack({ persisted }: PageTransitionEvent): void {
    if (!persisted) return;
    if (engine.state.identity?.token === memory.load().identity?.token) share();
    else beginAnew();
    draft = memory.draft();
    typed = {};
    visit = {};
    if (!launcher.host.hidden) engine.dispatch({ type: "resumed" });
    engine.dispatch({ type: "woke" });
    carryOn();
  }

  /** Whoever comes next on this device finds nothing of this visitor. */
  function leave(): void {
    memory.clear();
    beginAnew();
  }

  /** Goes on with what the next one has written in another tab, if there is something. */
  function beginAnew(): void {
    leftToken = engine.state.identity?.token;
    draft = "";
    typed = {};
    visit = {};
    files.forget();
    engine.dispatch({ type: "left" });
    share();
  }

  /** Another tab's word may come before its clearing of the storage does: the chat that was left is not taken up again. */
  function share(): void {
    const { identity } = memory.load();
    if (engine.state.identity || (identity && identity.token !== leftToken)) engine.restore("shared");
  }

  /** What is written here is that of whom the page speaks. */
  function belong(): void {
    memory.saveVisitor({ ...memory.visitor(), ...personOf(options.visitor) });
  }

  function isOther(): boolean {
    const { identity } = engine.state;
    if (next.sent && isLoggedOut()) return true;
    return isSomebodyElse(personOf(options.visitor), memory.visitor(), identity?.visitor ?? typed);
  }

  /** Or the page has not said yet who is here. The link in a text is its own proof. */
  function isLoggedOut(): boolean {
    return !launcher.key && !!memory.visitor().sub && !personOf(options.visitor).sub;
  }

  /** The page may say at any time that somebody else is there. */
  function recognise(): void {
    const { identity, outbox } = engine.state;
    // What is on its way is sent first.
    isStranger = isOther() ? outbox.some(({ phase }) => phase !== "refused") : isLoggedOut();
    if (isStranger) return;
    if (isOther()) {
      leave();
      const { sent } = next;
      typed = next.typed;
      act.typed(next.draft);
      next = nobody();
      if (sent) act.send(...sent);
    } else if (identity || draft || files.part?.hint()) belong();
  }

  /** Draws in the language that is wanted now, as soon as its words are there. */
  async function speak(): Promise<void> {
    const { locale } = options;
    const spoken = await wordsOf(locale);
    if (locale !== options.locale) return;
    if (words !== spoken) visit = {};
    words = spoken;
    show();
  }

  document.addEventListener("visibilitychange", schedule);
  // The visitor has left in another tab.
  window.addEventListener("storage", ({ key, newValue }) => {
    if (key === IDENTITY_KEY && !engine.state.identity) share();
    if (newValue || (key && key !== VISITOR_KEY)) return;
    // Who is here now is for the page to say again.
    options.visitor = {};
    beginAnew();
  });
  // Browsers keep no page with an open socket.
  window.addEventListener("pagehide", () => engine.dispatch({ type: "paused" }));
  window.addEventListener("pageshow", comeBack);
  keepEventsIn(launcher.host);
  void speak();
  onWake(() => engine.dispatch({ type: "woke" }));
  // The page may have hidden the widget while this was loading.
  if (launcher.host.hidden) engine.dispatch({ type: "paused" });
  engine.restore();
  if (launcher.key) {
    engine.dispatch({
      type: "restored",
      identity: { ...launcher.key, visitor: {}, asked: true },
      outbox: [],
    });
  }
  recognise();
  // Unless the button was pressed just now.
  if (!launcher.frame.querySelector("[aria-expanded=true]")) carryOn();
  return {
    open(opening) {
      if (!open) {
        opener = document.activeElement as HTMLElement | null;
        if (takesFocus) tell(launcher, "opened");
      }
      open = true;
      if (!launcher.host.hidden) openness?.opened();
      show();
      offer(opening?.message);
      inform();
    },
    close,
    pause: () => engine.dispatch({ type: "paused" }),
    resume: () => engine.dispatch({ type: "resumed" }),
    update: () => {
      (mount.host as HTMLElement).dataset.theme = launcher.host.dataset.theme ?? "auto";
      recognise();
      void speak();
    },
    reset: leave,
  };
}

interface Next {
  draft: string;
  typed: Contact;
  sent?: Parameters<Actions["send"]>;
}

const nobody = (): Next => ({ draft: "", typed: {} });

/** A shadow root of its own: neither the page's style nor the button's reaches in. */
function draw({ frame, host }: Launcher): ShadowRoot {
  const container = document.createElement("div");
  container.dataset.theme = host.dataset.theme ?? "auto";
  frame.prepend(container);
  const root = container.attachShadow({ mode: "open" });
  addStyle(root, styles);
  return root;
}
