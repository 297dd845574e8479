/** Widget entry point. Connects the chat engine to the browser and renders its state. */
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
  /** The element that had focus when the widget opened. */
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
  /** Text prefilled by the host page. Not saved until the visitor edits it. */
  let offered = "";
  let typed: Contact = {};
  /** Replaced when the visitor changes, to remount the app and clear its fields. */
  let visit = {};
  /** Set if the chat's owner may have logged out, or a new visitor arrived while its messages are still sending. */
  let isStranger = false;
  /** The new visitor's input, held while the previous chat is hidden. */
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

  /** Batches updates into one render per frame. */
  function schedule(): void {
    if (drawn) return;
    drawn = requestAnimationFrame(show);
    // Background tabs get no animation frames, but the unread count must still update.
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
    // The server was unreachable when the widget opened and has recovered.
    if (state.unreachable && state.connection === "live") inform();
    files.follow(state, open && !isStranger);
    // Load on the first keystroke, so it's ready before the message is stored or the network drops.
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

  /** Prefills the message field, unless the visitor has typed in it. */
  function offer(message: unknown): void {
    if (typeof message !== "string" || (draft && draft !== offered)) return;
    draft = offered = message;
    takesFocus = true;
    visit = {};
    show();
  }

  /** Opens or closes the widget to match the previous page. */
  function carryOn(): void {
    if (options.page) return;
    if (wasOpen()) {
      takesFocus = false;
      launcher.open?.();
    } else if (open) act.close();
  }

  /** Resyncs after a back/forward cache restore. The visitor may have chatted or logged out on other pages. */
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

  /** Removes all of the visitor's data from this device. */
  function leave(): void {
    memory.clear();
    beginAnew();
  }

  /** Resets in-memory state, then picks up any chat the next visitor started in another tab. */
  function beginAnew(): void {
    leftToken = engine.state.identity?.token;
    draft = "";
    typed = {};
    visit = {};
    files.forget();
    engine.dispatch({ type: "left" });
    share();
  }

  /** Another tab's broadcast can arrive before its storage clear does, so don't restore the chat that just ended. */
  function share(): void {
    const { identity } = memory.load();
    if (engine.state.identity || (identity && identity.token !== leftToken)) engine.restore("shared");
  }

  /** Records the visitor identified by the host page as the owner of the stored chat. */
  function belong(): void {
    memory.saveVisitor({ ...memory.visitor(), ...personOf(options.visitor) });
  }

  function isOther(): boolean {
    const { identity } = engine.state;
    if (next.sent && isLoggedOut()) return true;
    return isSomebodyElse(personOf(options.visitor), memory.visitor(), identity?.visitor ?? typed);
  }

  /** Also true until the host page identifies the visitor. An SMS link counts as proof of identity. */
  function isLoggedOut(): boolean {
    return !launcher.key && !!memory.visitor().sub && !personOf(options.visitor).sub;
  }

  /** The host page can identify a different visitor at any time. */
  function recognise(): void {
    const { identity, outbox } = engine.state;
    // Finish sending the previous visitor's messages first.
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

  /** Loads the current locale's strings and rerenders. */
  async function speak(): Promise<void> {
    const { locale } = options;
    const spoken = await wordsOf(locale);
    if (locale !== options.locale) return;
    if (words !== spoken) visit = {};
    words = spoken;
    show();
  }

  document.addEventListener("visibilitychange", schedule);
  // Handle a reset in another tab.
  window.addEventListener("storage", ({ key, newValue }) => {
    if (key === IDENTITY_KEY && !engine.state.identity) share();
    if (newValue || (key && key !== VISITOR_KEY)) return;
    // The host page must identify the visitor again.
    options.visitor = {};
    beginAnew();
  });
  // An open socket keeps the page out of the back/forward cache.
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
  // Skip if the visitor just clicked the button.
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

/** Creates a separate shadow root, isolated from both page and button styles. */
function draw({ frame, host }: Launcher): ShadowRoot {
  const container = document.createElement("div");
  container.dataset.theme = host.dataset.theme ?? "auto";
  frame.prepend(container);
  const root = container.attachShadow({ mode: "open" });
  addStyle(root, styles);
  return root;
}
